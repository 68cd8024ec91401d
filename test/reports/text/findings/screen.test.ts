import { describe, expect, it } from 'vitest';
import { PLAIN } from '../../../../reports/text/layout/colours.ts';
import { runText } from '../../../../reports/text/run/terminal.ts';
import type { ChainLink } from '../../../../sim/model/trace/chain.ts';
import type { RunResult } from '../../../../sim/model/trace/result.ts';
import type { WaitPart } from '../../../../sim/model/trace/wait.ts';
import { crashOfTheLeader, planOf, recordOf, resultOf } from '../../../support/reports/report-runs.ts';
import { expectToFitScreen } from '../../../support/reports/screen.ts';
import { zabsim } from '../../../support/reports/small-scenarios.ts';

const reportOf = (result: Partial<RunResult>): string =>
  runText(recordOf(crashOfTheLeader(), planOf({ idleFaults: 'reported' }), resultOf(result)), {
    columns: 100,
    palette: PLAIN,
  });

const linksOf = (count: number, words: number): ChainLink[] =>
  Array.from({ length: count }, (_, index) => ({
    atMs: 1000 * index,
    text: `Fact ${index}${' word'.repeat(words)}.`,
    proof: { event: 'committed', atMs: 1000 * index, index },
  }));

const parts = [1, 2, 3, 4, 5].map((sid): WaitPart => ({
  why: 'loading',
  who: `zk${sid}`,
  fromMs: 0,
  ms: 1000 * sid,
}));
const WAIT = { for: 'service', fromMs: 0, ms: 15_000, parts } as const;

function missWith(links: readonly ChainLink[], others = 0): string {
  const chain = { atMs: 9000, links, rules: [], remedies: [], wait: WAIT };
  const expectations = Array.from({ length: others + 1 }, (_, n) => ({
    text: `wish ${n}`,
    met: false,
    chain,
  }));
  return reportOf({ verdict: 'failed', expectations });
}

describe('the report of a failure', () => {
  it.each([
    { facts: 3, words: 0, others: 0, hasChart: true },
    { facts: 8, words: 20, others: 0, hasChart: false },
    { facts: 8, words: 20, others: 4, hasChart: false },
  ])(
    'fits on one screen with all $facts facts of $words words, beside $others other failures',
    ({ facts, words, others, hasChart }) => {
      const report = missWith(linksOf(facts, words), others);
      expectToFitScreen(report);
      expect(new Set(report.match(/Fact \d/g)).size).toBe(facts);
      expect(report).toMatch(/5\.0 s +zk5 /);
      expect(report.match(/^✘/gm)).toHaveLength(others + 1);
      expect(report.includes('can write')).toBe(hasChart);
    },
  );

  it('says how often a fact was repeated, and when last', () => {
    const links = linksOf(1, 0).map((link) => ({ ...link, times: 12, untilMs: 7500 }));
    expect(missWith(links)).toContain('Fact 0 (12 times, last at 7.5 s).\n');
  });

  it('dates a session that was lost after the failure', () => {
    const report = reportOf({
      verdict: 'broken',
      promises: [{ name: 'watches', kept: false, checked: 1, atMs: 2000, evidence: ['x'] }],
      sessionsExpired: 1,
      expiredSessions: [
        {
          client: 'alice',
          sessionId: '0x7',
          atMs: 9000,
          timeoutMs: 4000,
          why: 'silent',
          ephemerals: [],
          sections: [],
        },
      ],
    });
    expect(report).toContain('Also   The client lost its session (at 9.0 s, after the failure).\n');
  });

  it('gives the slowest reply in the same unit in the headline as in its span', async () => {
    const stdout = await runOf(`ensemble: { servers: 1 }
clients: { app: { does: [{ at: 3s, create: /a }] } }
timeline: [{ at: 2s, slowDisk: all, fsync: 400ms }]
duration: 5s
expect: [{ latency: writes, atMost: 50ms }]`);
    const [, slowest = 0, span = 0] = /slowest (\d+) ms.*Phases (\d+) ms/s.exec(stdout) ?? [];
    expect(Number(slowest)).toBeGreaterThan(50);
    expect(Math.abs(Number(slowest) - Number(span))).toBeLessThan(0.05 * Number(slowest));
    expect(stdout).toContain('expectation at a.yaml:5:10');
  });
});

const runOf = async (text: string, words = ''): Promise<string> =>
  (await zabsim(`run a.yaml --seed 1 ${words}`, { disk: { 'a.yaml': text } })).stdout;

describe('the report of a pass', () => {
  it('fits in ten lines with the first facts and the longest span of its outage, and one command', () => {
    const chain = { atMs: 9000, links: linksOf(8, 20), rules: [], remedies: [], wait: WAIT };
    const outage = { fromMs: 5000, toMs: 7000, ms: 2000, ensemble: true, clients: [], obstacles: [], chain };
    const report = reportOf({ outages: [outage] });
    expectToFitScreen(report);
    expect(report).toMatch(/^✔ .*Fact 0 .*from 5\.0 s to 7\.0 s.*Phases 5\.0 s +zk5 [^\n]*\n\n/s);
    expect(report.match(/^npx /gm)).toHaveLength(1);
  });

  it('says why a leader stepped down without a fault, and how often', async () => {
    const stdout = await runOf(`ensemble: { servers: 3, initialCounter: 4294967275 }
clients: { db: { does: [{ every: 100ms, from: 2s, set: / }] } }
duration: 11s`);
    expectToFitScreen(stdout);
    expect(stdout).toMatch(/^✔ .*zxid counter.*The same happened 4 times \(on zk\d/s);
  });

  it("doesn't warn of a session that the timeline expired on purpose", async () => {
    const stdout = await runOf(`ensemble: { servers: 1 }
clients: { app: { does: [{ every: 1s, from: 2s, get: / }] } }
timeline: [{ at: 3s, expire: app }]
duration: 9s`);
    expect(stdout).toMatch(/^✔ .*at 3\.0 s, .*session of app/s);
  });

  it("doesn't call errors such as NONODE a lack of service", async () => {
    const stdout = await runOf(`ensemble: { servers: 1 }
clients: { app: { does: [{ at: 2s, get: /none }] } }
duration: 3s
expect: [{ answers: NONODE, times: 1 }]`);
    expect(stdout).toMatch(/The clients saw no outage.*1 returned an error: 1 NONODE/s);
    expect(stdout).not.toMatch(/anything done|failed/);
  });

  it("comes after the answer of a variant that isn't tested", async () => {
    const { stdout } = await zabsim('run quiet.yaml --seed 1 --vary release=3.9.7,3.11.0');
    expect(stdout.match(/^[✔?] /gm)).toEqual(['? ', '✔ ', '? ']);
  });
});
