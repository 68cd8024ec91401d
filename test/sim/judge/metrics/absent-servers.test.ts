import { describe, expect, it } from 'vitest';
import { absentServersText } from '../../../../reports/text/metrics/absent-servers-text.ts';
import { PLAIN } from '../../../../reports/text/layout/colours.ts';
import { SeedsSummary } from '../../../../reports/text/seeds/seeds-summary.ts';
import { toMs, micros } from '../../../../sim/kernel/time.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { findingsText } from '../../../support/reports/findings.ts';
import { planOf } from '../../../support/scenarios/scenario-text.ts';
import { TraceRecorder } from '../../../support/sim/trace-records.ts';

function run(timeline: string, servers = 'zk1, zk2, zk3', more = '') {
  const plan = planOf(`name: absent
description: A test.
duration: 20s
ensemble: { servers: [${servers}], tickTime: 500ms }
timeline: [${timeline}]
${more}`);
  const result = runSimulation(plan, '1');
  return {
    plan,
    result,
    absent: result.absentServers,
    headline: findingsText({ plan, result }).split('\n')[0],
  };
}

describe('a server that is killed again and again before it has loaded its data', () => {
  const { plan, result, absent, headline } = run(
    '{ every: 4s, from: 2s, until: 19s, crash: zk1 }',
    undefined,
    'data: { size: 200MB, znodes: 600000 }\ndisks: { throughput: 50MiB/s }\nsupervisor: { restartAfter: 200ms }',
  );

  it('is in the result, with the time that loading takes', () => {
    expect(headline).toBe('! Harm: zk1 had not resumed serving when the scenario ended.');
    expect(absentServersText(result)).toEqual([
      expect.stringMatching(
        /^zk1 did not serve from 6\.0 s to the end of the scenario\. It was restarted 4 times\. It was killed 3 times while it loaded its data, after at most 3\.\d s\. Loading 2\d\d MB takes 8\.2 s\. At the end it was loading its data\./,
      ),
      'Without zk1, one more failure could have stopped the ensemble.',
    ]);
  });

  it('needs that time for the load that nobody cuts short, and serves only then', () => {
    const trace = new TraceRecorder();
    runSimulation(plan, '1', { sinks: [trace] });
    const [began = 0, ended = 0] = (['loadingData', 'dataLoaded'] as const).map((type) =>
      toMs(trace.records.findLast(({ event }) => event.type === type)?.at ?? micros(0)),
    );
    expect(absent?.[0]?.loading?.ms).toBeCloseTo(ended - began);
    expect(absent?.[0]?.backAtMs).toBeGreaterThan(ended);
  });

  it('is in the summary of many seeds', () => {
    const seeds = new SeedsSummary('absent', '1..2', 2);
    for (const seed of ['1', '2']) seeds.add({ plan, result: { ...result, seed } });
    expect(seeds.text({ columns: Infinity, palette: PLAIN }).join('\n')).toMatch(
      /^! Harm: zk1 had not resumed serving .*\n +Runs +2 of 2 .*\n +Why .*Loading/,
    );
  });
});

describe('a server that the scenario keeps away', () => {
  it.each([
    ['crash: zk1', 'down'],
    ['crash: zk1, forGood: true', 'lost'],
    ['pause: zk1', 'paused'],
    ['isolate: zk1', 'looking'],
  ])('by `%s` is listed as %s, without a warning', (fault, state) => {
    const { absent, headline } = run(`{ at: 5s, ${fault} }`);
    expect(absent).toMatchObject([{ name: 'zk1', state, restarts: 0, quorum: 'bare' }]);
    expect(headline).toMatch(/^✔/);
  });

  it.each([
    ['zk1', 'zk1, zk2, zk3, zk4, zk5', ['spare']],
    ['[zk1, zk2]', 'zk1, zk2, zk3, zk4, zk5', ['bare', 'bare']],
    ['[zk1, zk2]', 'zk1, zk2, zk3', ['lost', 'lost']],
    ['zk4', 'zk1, zk2, zk3, { name: zk4, role: observer }', ['noVote']],
  ])('(%s of %s) leaves this quorum: %s', (down, servers, quorums) => {
    expect(run(`{ at: 5s, crash: ${down} }`, servers).absent?.map(({ quorum }) => quorum)).toEqual(quorums);
  });
});

describe('no server is absent', () => {
  it.each([
    ['if it has come back', '{ at: 5s, crash: zk1, restartAfter: 2s }'],
    ['after a short pause', '{ at: 5s, pause: zk1, for: 100ms }'],
    ['while all only look for a leader', '{ at: 5s, partition: [[zk1], [zk2], [zk3]] }'],
    [
      'if it is down and no member any more',
      '{ at: 5s, crash: zk3, forGood: true }, { at: 6s, restart: [zk1, zk2], members: [zk1, zk2] }',
    ],
  ])('%s', (_title, timeline) => {
    expect(run(timeline).absent).toBeUndefined();
  });
});

describe('a server that comes back late', () => {
  const lockedOut = (name: string): string =>
    `{ at: 2s, refuse: all, port: election, until: 14s }, { at: 3s, restart: ${name} }`;

  it('is in the report, with the time in which no other could fail', () => {
    expect(absentServersText(run(lockedOut('zk1')).result).join()).toMatch(
      /^zk1 did not serve from 3\.0 s to 16\.\d s \(13\.\d s\)\. In that time, one more failure could have stopped the ensemble\.$/,
    );
  });

  it.each([
    ['one of five', lockedOut('zk1'), 'zk1, zk2, zk3, zk4, zk5', 0],
    [
      'one of five, and another pauses',
      `${lockedOut('zk1')}, { at: 5s, pause: zk2, for: 1s }`,
      'zk1, zk2, zk3, zk4, zk5',
      1000,
    ],
    ['an observer', lockedOut('zk4'), 'zk1, zk2, zk3, { name: zk4, role: observer }', 0],
  ])('counts only the time without a spare voter if it is %s', (_title, timeline, servers, bareMs) => {
    expect(run(timeline, servers).result.longAbsences).toMatchObject([{ fromMs: 3000, bareMs }]);
  });

  it.each([
    ['the scenario has kept it down', '{ at: 3s, crash: zk1, restartAfter: 14s }'],
    ['there was no quorum to join', lockedOut('all')],
  ])('is left out if %s', (_title, timeline) => {
    expect(absentServersText(run(timeline).result)).toEqual([]);
  });
});
