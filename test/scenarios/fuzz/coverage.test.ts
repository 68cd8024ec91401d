import { describe, expect, it } from 'vitest';
import { Coverage, WANTED_POINTS } from '../../../scenarios/fuzz/coverage.ts';
import { micros } from '../../../sim/kernel/time.ts';
import { ENVIRONMENT } from '../../../sim/model/trace/party.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';

/** zk1 synchronizes from 4 s on, and its stalled disk keeps it in the DIFF until 6 s. */
function pointsWith(step: string): readonly string[] {
  const coverage = new Coverage();
  const plan = planOf(`ensemble: { servers: 3, tickTime: 1s }
processes: { boot: 100ms }
clients: { alice: { servers: [zk3], does: [${step}] }, bob: { servers: [zk3], does: [{ at: 3500ms, create: /a }] } }
timeline:
  - { at: 3s, crash: zk1, restartAfter: 1s }
  - { when: { event: delivered, with: { packet: DIFF }, since: 3s }, stallDisk: zk1, until: 6s }
duration: 9s`);
  runSimulation(plan, '1', { sinks: [coverage] });
  return Object.keys(coverage.counts);
}

describe('The coverage of a run', () => {
  it.each([
    ['{ at: 5s, multi: [{ create: /b }] }', 'multi during the DIFF'],
    ['{ at: 5s, create: /b, ephemeral: true }', 'create of an ephemeral znode during the DIFF'],
    ['{ at: 5s, children: /, watch: true }', 'new child watch during the DIFF'],
  ])('has a pair for %s', (step, pair) => {
    expect(pointsWith(step)).toContain(pair);
    expect(WANTED_POINTS).toContain(pair);
  });

  it.each(['2500ms', '8s'])('has no pair for a request at %s, outside of the moment', (time) => {
    const pairs = pointsWith(`{ at: ${time}, multi: [{ create: /b }] }`).filter((one) =>
      one.startsWith('multi '),
    );
    expect(pairs).toEqual(['multi during the broadcast']);
  });

  it('counts a fault only if it had a target', () => {
    const coverage = new Coverage();
    const fault = { type: 'fault', kind: 'crash', text: 'crash: leader', cause: 'at 1 ms' } as const;
    coverage.onEvent(micros(0), ENVIRONMENT, { ...fault, struck: [] });
    expect(coverage.counts['fault: crash']).toBeUndefined();
    coverage.onEvent(micros(0), ENVIRONMENT, { ...fault, struck: [1] });
    expect(coverage.counts['fault: crash']).toBe(1);
  });
});
