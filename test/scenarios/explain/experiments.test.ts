import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { defined } from '../../../protocol/assert.ts';
import { faultsBehind } from '../../../scenarios/explain/experiments/fault-sets.ts';
import type { Test } from '../../../scenarios/explain/experiments/reruns.ts';
import type { Effect } from '../../../scenarios/explain/experiments/trials.ts';
import type { Chain } from '../../../sim/model/trace/chain.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { explained as explainedText } from '../../support/scenarios/explained.ts';

const caseText = (name: string): string => readFileSync(`test/testdata/cases/waits/${name}.yaml`, 'utf8');

const explained = (text: string, seed = '1', cost?: number): RunResult =>
  explainedText(text, seed, cost === undefined ? undefined : { left: cost }).result;

const chainIn = ({ expectations }: RunResult): Chain =>
  defined(expectations.find(({ met }) => !met)?.chain, 'a chain');

const faultsIn = ({ links }: Chain) =>
  links.flatMap(({ fault, tested }) => (fault === undefined ? [] : [[fault, tested]]));

const withFaults = (faults: string, expected: string): string => `
ensemble: { servers: 3 }
clients: { app: { session: 6s, servers: [zk1, zk3], does: [{ every: 500ms, from: 2s, create: /n-, sequential: true }] } }
timeline: [${faults}]
duration: 50s
expect: [{ ${expected} }]`;

/** With this seed the client is on the leader zk3, so a slow link to zk1 alone does not hold it up. */
const SEED_ON_LEADER = '1';
const NO_EXPIRY = 'session: Expired, client: app, times: 0';

describe('runs without faults', () => {
  it.each([
    [
      'find both faults that a lost session needs',
      caseText('reconnect-gap'),
      '1',
      [
        [0, 'needed'],
        [1, 'needed'],
      ],
    ],
    [
      'find the crash that makes a slow disk matter',
      caseText('second-fault'),
      '1',
      [
        [0, 'needed'],
        [1, 'needed'],
      ],
    ],
    [
      'find two faults of which either is enough',
      caseText('two-causes'),
      '1',
      [
        [0, 'oneOf'],
        [1, 'oneOf'],
      ],
    ],
    [
      'keep the fault of a late client untested, since a healthy run misses the expectation too',
      caseText('wrong-rule'),
      '2',
      [[0, undefined]],
    ],
    [
      'find a slow disk that makes a slow link matter, although other seeds fail without it',
      withFaults(
        '{ at: 5s, link: [zk3, zk1], latency: 150ms }, { at: 8s, slowDisk: zk2, fsync: 600ms }',
        'latency: writes, atMost: 100ms',
      ),
      SEED_ON_LEADER,
      [
        [0, 'needed'],
        [1, 'needed'],
      ],
    ],
    [
      'find a fault that only makes the outage longer',
      caseText('pause-prolongs'),
      '1',
      [
        [0, 'needed'],
        [1, 'prolongs'],
      ],
    ],
    [
      'do not blame a later fault that ends another session',
      withFaults('{ at: 5s, pause: app, for: 10s }, { at: 30s, isolate: app, for: 10s }', NO_EXPIRY),
      '1',
      [[0, undefined]],
    ],
    [
      'do not blame a fault beside the failure',
      withFaults('{ at: 4s, crash: zk2 }, { at: 5s, pause: app, for: 10s }', NO_EXPIRY),
      '1',
      [[1, 'needed']],
    ],
    [
      'do not blame a fault whose own outage would keep the limit',
      withFaults(
        '{ at: 5s, crash: [zk1, zk2], for: 20s }, { at: 8s, crash: zk3, for: 1s }',
        'outage: { atMost: 5s }',
      ),
      '1',
      [[0, 'needed']],
    ],
  ])('%s', (_, text, seed, faults) => {
    expect(faultsIn(chainIn(explained(text, seed)))).toEqual(faults);
  });

  it('give the outage in the JSON the chain of the expectation', () => {
    const result = explained(caseText('two-causes'));
    expect(result.outages[0]?.chain).toBe(chainIn(result));
  });

  it('leave the faults of the trace untested without a budget', () => {
    expect(faultsIn(chainIn(explained(caseText('second-fault'), '1', 0)))).toEqual([[0, undefined]]);
  });
});

describe('the faults that hide each other', () => {
  it.each<[string, (left: string) => boolean, string]>([
    ['are two of which either is enough', (left) => /a|b/.test(left), 'ab'],
    ['are three, if two of them together can stand in for the third', (left) => /ab|c/.test(left), 'abc'],
    ['are none if the failure needs no fault', () => true, ''],
  ])('%s', (_, fails, found) => {
    const all = ['a', 'b', 'c', 'd'];
    const effectWithout = function* (faults: readonly string[]): Test<Effect> {
      yield* [];
      return fails(all.filter((one) => !faults.includes(one)).join('')) ? 'none' : 'removes';
    };
    expect(faultsBehind(all, effectWithout).next().value).toEqual(found.split(''));
  });

  it('are none if the budget ends before the innocent ones are ruled out', () => {
    const effectWithout = function* (faults: readonly string[]): Test<Effect> {
      yield* [];
      return faults.length === 3 ? 'removes' : 'unknown';
    };
    expect(faultsBehind(['a', 'b', 'innocent'], effectWithout).next().value).toEqual([]);
  });
});

const editsIn = (result: RunResult): readonly string[] => chainIn(result).remedies.map(({ text }) => text);

describe('a trial', () => {
  it('at the root of the chain comes before one that only outlasts the fault', () => {
    expect(editsIn(explained(caseText('symptom-remedy')))[0]).toBe('--vary clients.app.servers=null');
  });

  it("isn't shown if it helps only the seed of the run", () => {
    expect(editsIn(explained(caseText('untried-remedy'), '2')).join()).not.toContain('session');
  });

  it('that the budget allows for only one seed says so', () => {
    const [trial] = chainIn(explained(caseText('second-fault'), '1', 1)).remedies;
    expect(trial?.tried).toMatchObject({ range: '1', seeds: 1 });
  });

  it('never deletes the client that the expectation is about', () => {
    const { remedies, otherEdits = [] } = chainIn(
      explained(story(`${a('at: 2s, get: /no')}, b: {}`, 'answers: NONODE, times: 0')),
    );
    expect([...remedies.map(({ edit }) => edit), ...otherEdits]).toContainEqual({ vary: ['clients.b=null'] });
    expect(remedies).toEqual([]);
  });

  it("isn't shown if its edit keeps another fault from firing", () => {
    const faults =
      '{ at: 3s, pause: leader, for: 3s }, { when: { event: established, since: 3s }, crash: all }';
    expect(
      editsIn(explained(story(WRITER, 'leader: any, until: 13s, times: 1', faults))).join(),
    ).not.toContain('syncLimit');
  });
});

const story = (clients: string, expectation: string, timeline = '', ensemble = 'servers: 3'): string => `
ensemble: { tickTime: 500ms, ${ensemble} }
clients: { ${clients} }
timeline: [${timeline}]
duration: 14s
expect: [{ ${expectation} }]`;
const a = (...steps: string[]): string =>
  `a: { session: 3s, does: [${steps.map((step) => `{ ${step} }`).join()}] }`;
const whyCase = (name: string): string => readFileSync(`test/testdata/cases/why/${name}.yaml`, 'utf8');

const WRITER = a('at: 2s, create: /a', 'every: 1s, from: 3s, set: /a');
const SERVED = 'answers: ok, client: a, from: 9s';
const QUOTA = a(
  'at: 2s, create: /app',
  'at: 2100ms, create: /zookeeper/quota/app',
  "at: 2200ms, create: /zookeeper/quota/app/zookeeper_limits, data: 'countHardLimit=2'",
  "at: 2300ms, create: /zookeeper/quota/app/zookeeper_stats, data: 'count=0,bytes=0'",
  "every: 200ms, from: 3s, times: 8, create: '/app/n{n}'",
);
const HEAVY_VOTER =
  'servers: [{ name: zk1, group: 1, weight: 2 }, { name: zk2, group: 1 }, { name: zk3, group: 1 }]';
const WATCHER = `${WRITER.replace('a:', 'b:')}, a: { servers: [zk1], disableAutoWatchReset: true, does: [{ at: 3s, addWatch: /a }] }`;

it.each([
  ['clients.b.does.0={at: 2s, addWatch: /a}', whyCase('watch-fires-once')],
  ['.reads=synced', whyCase('stale-read')],
  ['.does.0.ephemeral=null', whyCase('child-of-ephemeral')],
  ['ensemble.servers=5', whyCase('four-voters')],
  ['.everySession=true', whyCase('ephemeral-in-minority')],
  ['ensemble.maxSessionTimeout=2m', whyCase('capped-session')],
  ['ensemble.juteMaxBuffer=', whyCase('large-request')],
  [
    'ensemble.observers=null',
    story(WRITER, SERVED, '{ at: 4s, crash: [zk2, zk3] }', 'servers: 3, observers: 2'),
  ],
  ['ensemble.servers.0.weight=null', story(WRITER, SERVED, '{ at: 4s, crash: zk1 }', HEAVY_VOTER)],
  [
    'ensemble.readOnlyModeEnabled=true',
    story(a('every: 1s, from: 2s, exists: /'), SERVED, '{ at: 4s, crash: majority }'),
  ],
  ['ensemble.syncLimit=10', story(WRITER, 'leader: any, times: 1', '{ at: 4s, pause: leader, for: 3s }')],
  ['ensemble.enforceQuota=true', story(QUOTA, 'answers: QUOTAEXCEEDED, from: 3s')],
  [
    'ensemble.extendedTypesEnabled=true',
    `generated: true${story(a('at: 2s, create: /t, ttl: 1m'), 'znode: /t')}`,
  ],
  [
    'ensemble.containerCheckInterval=1s',
    story(
      a('at: 2s, create: /t, ttl: 2s'),
      'znode: /t, exists: false, at: 9s',
      '',
      'servers: 3, extendedTypesEnabled: true',
    ),
  ],
  [
    'clients.a.disableAutoWatchReset=null',
    story(WATCHER, 'watch: NodeDataChanged, client: a, from: 9s', '{ at: 5s, disconnect: [a, zk1] }'),
  ],
  [
    'clients.a.afterExpiry=null',
    story(
      WRITER.replace('{', '{ afterExpiry: stop,'),
      'answers: ok, client: a, from: 12s',
      '{ at: 3s, isolate: a, for: 5s }',
    ),
  ],
  [
    'clients.a.does.0.ephemeral=true',
    story(a('at: 2s, create: /a'), 'znode: /a, exists: false, at: 13s', '{ at: 3s, crash: a }'),
  ],
])('the table of settings finds the edit %s', (edit, text) => {
  expect(editsIn(explained(text)).join('\n')).toContain(edit);
});
