import { describe, expect, it } from 'vitest';
import { rolloutsText } from '../../../../reports/text/metrics/supervision-text.ts';
import { judged } from '../../../../scenarios/series/green.ts';
import type { RunResult } from '../../../../sim/model/trace/result.ts';
import { supervisedRun as run } from '../../../support/scenarios/supervised-run.ts';

const roll = (entry: string, more = '', ensemble?: string) =>
  run(`timeline: [{ at: 5s, restartAfter: 1s, rollout: ${entry} }]\n${more}`, 30, ensemble);
const stepsOf = ({ faults }: RunResult): string => faults.map(({ struck }) => struck.join('+')).join(' ');
const PROBED = 'supervisor: { readiness: { ask: ruok, period: 1s } }';
const ORDERED = 'supervisor: { start: ordered, readiness: { ask: ruok, period: 1s } }';

describe('a rollout', () => {
  it.each([
    ['all', 'zk3 zk2 zk1'],
    ['[zk2, zk1]', 'zk2 zk1'],
    ['all, leaderLast: true', 'zk2 zk1 zk3'],
    ['all, atOnce: 2', 'zk3+zk2 zk1'],
  ])('of %s takes the steps %s', (entry, steps) => {
    const { result } = roll(`${entry}, waitFor: serving`);
    expect([stepsOf(result), result.outcome]).toEqual([steps, 'held']);
  });

  it.each([
    ['ready', 'ready'],
    ['serving', 'serving'],
    ['started', 'started'],
    ['nothing', 'crashed'],
  ] as const)('that waits for %s goes on minReady after the event %s', (waitFor, event) => {
    const { last } = roll(
      `[zk1, zk2], waitFor: ${waitFor}, minReady: 2s`,
      `${PROBED}\ndata: { size: 200MB }`,
    );
    expect(last('crashed', 2) - last(event, 1)).toBeGreaterThanOrEqual(2);
    expect(last('crashed', 2) - last(event, 1)).toBeLessThan(2.11);
  });

  it('does not even wait for the JVM without a readiness probe, and the report says so', () => {
    expect(rolloutsText(roll('all').result)).toEqual([
      "The rollout at 5.0 s took 3.0 s for zk3, zk2 and zk1. At 6.0 s it stopped zk2, while zk3 wasn't serving yet (it was down).",
    ]);
  });

  it.each([
    ['takes it back restarts only the stuck server', '', 'zk3 zk3', 'held'],
    [
      'also changes a setting restarts all, and the first stays unfinished',
      ', syncLimit: 3',
      'zk3 zk3 zk2 zk1',
      'failed',
    ],
  ])('that follows a stuck one and %s', (_, more, steps, outcome) => {
    const [stuck, back] = [
      'whitelist: [], settings: { snapCount: 500 }',
      `whitelist: [ruok], settings: { snapCount: 100000${more} }`,
    ];
    const entry = (at: string, change: string): string =>
      `{ at: ${at}, restartAfter: 1s, rollout: all, ${change} }`;
    const { result } = run(`timeline: [${entry('5s', stuck)}, ${entry('15s', back)}]\n${PROBED}`, 40);
    expect([stepsOf(result), result.outcome]).toEqual([steps, outcome]);
    expect(rolloutsText(result).join().includes('was rolled back')).toBe(outcome === 'held');
  });

  it('stops at a server that does not become ready, which fails a strict run unless it is expected', () => {
    const { result } = roll('all, whitelist: []', PROBED);
    expect(rolloutsText(result)[0]).toMatch(
      /did not come to zk2 and zk1: since 5.0 s it waited for zk3 .*whitelist/,
    );
    expect(judged(result, { isOneOfMany: true }).verdict).toBe('failed');
    expect(
      roll('all, whitelist: []', `${PROBED}\nexpect: [{ event: rolloutUnfinished }]`).result.outcome,
    ).toBe('held');
  });

  it.each([
    [PROBED, 'zk3 zk3 zk2 zk1'],
    [ORDERED, 'zk3'],
  ])('is rolled back with %s in the steps %s', (supervisor, steps) => {
    const { result } = roll('all, whitelist: [] }, { at: 15s, rollout: all, whitelist: [ruok]', supervisor);
    expect(stepsOf(result)).toBe(steps);
  });

  it('gives the new probes only to the pods that it replaces', () => {
    const { result } = roll(
      'zk1, probes: { liveness: { ask: ruok, period: 1s } }',
      'supervisor: { whitelist: [] }',
    );
    expect(result.probeKills?.map(({ server }) => server)).toEqual(['zk1']);
  });

  it('starts new members first, and then stops those that are removed', () => {
    const { result, secondsOf } = roll(
      'all, members: [zk2, zk3, zk4, zk5]',
      `${PROBED}\nstartLater: [zk4, zk5]`,
      'servers: [zk1, zk2, zk3, { name: zk4, joins: true }, { name: zk5, joins: true }]',
    );
    expect(stepsOf(result)).toBe('zk4+zk5 zk1 zk3 zk2');
    expect([1, 4, 5].map((sid) => secondsOf('started', sid))).toEqual([[0.5], [6.5], [6.5]]);
  });

  it('gives pods other addresses', () => {
    const backAt = (dns: string): number => roll('zk1', dns).last('serving', 1);
    expect(backAt('')).toBeGreaterThan(6);
    expect(backAt('dns: { publishAfter: 0s, negativeCache: 0s, cache: 12s }')).toBeGreaterThan(12);
  });

  it('lets `then` count from its end, and `since: previous` from its beginning', () => {
    const pausedAt = (trigger: string): number =>
      roll(`[zk1, zk2] }, { ${trigger}, pause: zk3`).last('paused', 3);
    expect(pausedAt('then: 1s')).toBe(8);
    expect(pausedAt('when: { event: started, since: previous }')).toBe(6.5);
  });

  it('is not tested without a target', () => {
    expect(roll('observers').result.idleFaults).toMatchObject([{ why: 'noTarget' }]);
  });
});
