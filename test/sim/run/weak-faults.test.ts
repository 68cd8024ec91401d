import { expect, it } from 'vitest';
import { remarkFindings } from '../../../reports/text/findings/cautions.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';

const run = (timeline: string, expected = '{ outage: { atMost: 9s } }', settings = ''): RunResult =>
  runSimulation(
    planOf(`
ensemble: { servers: 3, ${settings} }
clients: { app: { does: [{ every: 100ms, from: 2s, set: /, data: x }] } }
timeline: [${timeline}]
duration: 4s
expect: [${expected}]`),
    '1',
  );

const warningsOf = ({ outcomes }: RunResult): readonly (string | undefined)[] =>
  outcomes.filter(({ advice }) => advice !== undefined).map(({ doubt }) => doubt);

it.each([
  '{ at: 3s, pause: leader, for: 15ms }',
  '{ at: 3s, isolate: leader, until: 3015ms }',
  '{ at: 3s, stallDisk: all }, { at: 3015ms, heal: all }',
  '{ at: 3s, link: leader, latency: 5ms, for: 15ms }',
])('warns that %s is too short for a limit of 9s', (timeline) => {
  expect(warningsOf(run(timeline))).toEqual([
    'it lasted only 15 ms, far below the tightest limit or timeout, 9s',
  ]);
});

it.each([
  ['{ at: 3s, pause: leader, for: 15ms }', '{ latency: writes, atMost: 50ms }'],
  ['{ at: 3s, pause: any follower, for: 100ms }', undefined],
  ['{ at: 3s, crash: any follower, restartAfter: 15ms }', undefined],
  ['{ every: 200ms, from: 2s, pause: leader, for: 15ms }', undefined],
  ['{ when: { event: proposed, since: 3s }, pause: leader, for: 15ms }', undefined],
  ['{ at: 3s, stallDisk: zk1, for: 15ms }, { then: 10ms, crash: zk1, power: lost }', undefined],
  ['{ at: 3s, slowDisk: all, fsync: 500ms, for: 15ms }', '{ latency: writes, atMost: 1s }'],
])("doesn't call %s too short, expecting %s", (timeline, expected) => {
  expect(warningsOf(run(timeline, expected))).toEqual([]);
});

it.each([
  ['connections: 61', '', undefined, 1],
  ['connections: 60', '', undefined, 0],
  ['connections: 61', 'maxClientCnxns: 0', undefined, 0],
  ['connections: 61, port: quorum', '', undefined, 0],
  ['connections: 61', '', '{ event: disconnected }', 0],
])(
  'a flood with %s, the settings { %s } and expecting %s gets %i warnings',
  (keys, settings, expected, count) => {
    expect(warningsOf(run(`{ at: 3s, flood: zk1, ${keys} }`, expected, settings))).toHaveLength(count);
  },
);

it('passes a capped flood, and reports how many connections got in and how to lift the cap', () => {
  const { outcome, outcomes } = run('{ at: 3s, flood: zk1, connections: 70 }');
  expect(outcome).toBe('held');
  const [warning] = remarkFindings(outcomes);
  expect(warning?.what).toContain('maxClientCnxns admitted only 60 of its 70 connections per server');
  expect(warning?.next?.join()).toContain('`maxClientCnxns: 0`');
});
