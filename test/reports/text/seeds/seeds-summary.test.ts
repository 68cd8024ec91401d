import { describe, expect, it } from 'vitest';
import { PLAIN } from '../../../../reports/text/layout/colours.ts';
import { SeedsSummary } from '../../../../reports/text/seeds/seeds-summary.ts';
import type { Outage, RunResult } from '../../../../sim/model/trace/result.ts';
import { latencyOf, planOf, resultOf } from '../../../support/reports/report-runs.ts';

function summaryOf(results: readonly Partial<RunResult>[]): readonly string[] {
  const summary = new SeedsSummary('first', `1..${String(results.length)}`, results.length);
  results.forEach((result, index) =>
    summary.add({ plan: planOf(), result: resultOf({ seed: String(index + 1), ...result }) }),
  );
  return summary.text({ columns: 200, palette: PLAIN });
}

describe('the summary of many seeds', () => {
  it('says how slow writes were, and with which seed they were slowest', () => {
    const results = [12.5, 1840, 14].map((worstMs, index) => ({
      latency: { writes: latencyOf({ medianMs: 4 + index, worstMs }) },
    }));
    expect(summaryOf(results).join('\n')).toContain(
      'A typical write took 4.0 ms to 6.0 ms, depending on the seed. The slowest took 1.8 s (seed 2).',
    );
  });

  it('lists the faults before the longest outage of all', () => {
    const outage = (ms: number, text: string): Outage => {
      const link = {
        atMs: 0,
        text,
        fault: 0,
        cause: 'crash',
        proof: { event: 'fault', atMs: 0, index: 0 },
      } as const;
      const chain = { atMs: 0, links: [link], rules: [], remedies: [] };
      return { fromMs: 0, toMs: ms, ms, ensemble: true, clients: [], obstacles: [], chain };
    };
    const text = (): string => {
      const runs = [
        [outage(200, 'zk1 was paused.'), outage(500, 'zk3 (the leader) crashed.')],
        [outage(700, 'zk2 (the leader) crashed.')],
        [],
      ];
      return summaryOf(runs.map((outages) => ({ outages })))
        .join(' ')
        .replaceAll(/\s+/g, ' ');
    };
    expect(text()).toContain(
      'The longest outage of the ensemble was with seed 2. Faults before it: at 0.00 s, zk2 (the leader) crashed.',
    );
  });

  it('gives no latency if there were no replies', () => {
    expect(summaryOf([{}, {}]).join('\n')).not.toContain('took');
  });

  it('does not say that nothing was lost about a run that does not tell', () => {
    const summary = new SeedsSummary('first', '1..2', 2);
    const { lostWrites: _lostWrites, ...untold } = resultOf();
    for (const result of [untold, untold]) summary.add({ plan: planOf(), result });
    const text = summary.text({ columns: 200, palette: PLAIN }).join('\n');
    expect(text).toContain('Writes        It is unknown whether writes were lost in 2 runs.');
  });
});
