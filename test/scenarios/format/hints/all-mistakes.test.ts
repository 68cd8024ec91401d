import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { FAULTS } from '../../../../scenarios/format/hints/usual-words.ts';
import { compileRequestedFaults } from '../../../../scenarios/format/requested-faults.ts';
import { pasted } from '../../../support/scenarios/paste.ts';
import { HEAD, planOf, problemsOf } from '../../../support/scenarios/scenario-text.ts';

const APP = `${HEAD}clients: { app: {} }\n`;

/** The suggestions for a file, which must load once they are pasted. */
function linesFor(text: string): readonly string[] {
  const problems = problemsOf(text);
  expect(problemsOf(pasted(text, problems))).toEqual([]);
  return problems.flatMap(({ suggestion }) => suggestion ?? []);
}

describe('a guess gets a line that can be pasted', () => {
  it.each(FAULTS.flatMap(({ kind, words }) => words.split(' ').map((word) => [word, kind])))(
    'with %s for %s',
    (word, kind) => {
      const text = `${APP}timeline: [{ at: 5s, ${word}: ${kind === 'expire' ? 'app' : 'zk2'} }]`;
      expect(linesFor(text)).toEqual([expect.stringContaining(` ${kind}: `)]);
    },
  );

  it.each([
    ['stop: zk1, duration: 3s', 'crash: zk1, for: 3s'],
    ['disk_full: leader, for: 3s', 'fullDisk: leader, for: 3s'],
    ['disk: zk1, full: true', 'fullDisk: zk1'],
    ['corrupt: zk1, file: txnlog', 'flipBit: zk1, in: log'],
    ['powerLoss: all', 'crash: all, power: lost'],
    ['action: kill, target: zk2', 'crash: zk2'],
    ['latency: 300ms, between: [zk1, zk2]', 'link: [zk1, zk2], latency: 300ms'],
    ['isolate: zk1, from: leader', 'partition: [zk1, leader]'],
    ['partition: { a: [zk1], b: [zk2] }', 'partition: [[zk1], [zk2]]'],
    ['crash: zk1, restart: 3s', 'crash: zk1, for: 3s'],
    ['link: zk1, drop: true', 'link: zk1, loss: 100%'],
    ['drop: 20%', 'link: all, loss: 20%'],
    ['drop: { from: leader, to: zk1 }', 'partition: [leader, zk1], oneWay: true'],
    ['slowDisk: leader, latency: 2s', 'slowDisk: leader, fsync: 2s'],
    ['clockSkew: zk1, by: -3s', 'clock: zk1, step: -3s'],
    ['upgrade: zk1, to: 3.8.4', 'restart: zk1, release: 3.8.4'],
    ['disconnect: app, for: 3s', 'isolate: app, for: 3s'],
    ['disconnect: [zk1, zk2], for: 3s', 'partition: [zk1, zk2], for: 3s'],
  ])('with its own values: %s', (guess, line) => {
    expect(linesFor(`${APP}timeline: [{ at: 5s, ${guess} }]`)).toEqual([`{ at: 5s, ${line} }`]);
  });

  it.each([
    ['no write is lost', 'promise: nothing-committed-lost, is: kept'],
    ['{ lostWrites: 0 }', 'promise: nothing-committed-lost, is: kept'],
    ['noSplitBrain', 'promise: one-leader-per-epoch, is: kept'],
    ['no session expires', 'event: sessionExpired, times: 0'],
    ['{ sessionExpired: app }', 'session: Expired, client: app'],
    ['{ sessionSurvives: app }', 'session: Expired, client: app, times: 0'],
    ['a leader within 5s', 'leader: any, from: 4s, until: 9s'],
    ['{ elections: { atMost: 2 } }', 'leader: any, atMost: 2, from: 4s'],
    ['{ outage: 5s }', 'outage: { atMost: 5s }'],
    ['{ readLatency: { p99: 50ms } }', 'latency: reads, share: 99%, atMost: 50ms'],
    ['{ failedWrites: 0 }', 'answers: failed, to: writes, times: 0'],
    ['{ writes: { atLeast: 9 } }', 'answers: ok, to: writes, atLeast: 9'],
    ['{ watchFired: /a }', 'watch: any, path: /a'],
    ['{ exists: /a }', 'znode: /a, exists: true'],
    ['{ notExists: /a }', 'znode: /a, exists: false'],
    ['{ promise: no-data-loss, is: kept }', 'promise: nothing-committed-lost, is: kept'],
    ['{ leader: none, from: 5s }', 'leader: any, times: 0, from: 5s'],
    ['{ readOutage: { atMost: 5s } }', 'outage: { atMost: 5s }, of: reads'],
    ['{ outage: { atMost: 5s, of: reads } }', 'outage: { atMost: 5s }, of: reads'],
    ['{ error: ConnectionLoss }', 'answers: CONNECTIONLOSS'],
    ['{ exists: /a, at: 5s }', 'znode: /a, exists: true, at: 5s'],
    ['{ leader: zk2, at: 5s }', 'server: zk2, state: LEADING, at: 5s'],
    ['{ get: /a, returns: x, client: app }', 'read: /a, data: x, client: app'],
    ['{ znode: /a, ownedBy: app, server: zk1 }', 'znode: /a, owner: app, on: zk1'],
    ['{ staleness: 5s }', 'staleness: { atMost: 5s }'],
    ['{ maxStaleReads: 5s, client: app }', 'staleness: { atMost: 5s }, client: app'],
    ['recovers', 'live: true'],
  ])('for the expectation %s', (guess, line) => {
    expect(linesFor(`${APP}timeline: [{ at: 4s, crash: leader }]\nexpect: [${guess}]`)).toEqual([
      `{ ${line} }`,
    ]);
  });

  it.each([
    ['  version: 3.8', "release: '3.8'"],
    ['  zones: { a: 2, b: 1 }', 'sites: { a: { servers: [zk1, zk2] }, b: { servers: [zk3] } }'],
    [
      'zones: [a, b]\nclients: { c: { zone: b } }',
      'sites: { a: { servers: [zk1, zk3] }, b: { servers: [zk2], clients: [c] } }',
    ],
    ['sites: { a: [1, 2, 3] }\nclients: { c: {} }', 'sites: { a: { servers: [1, 2, 3], clients: [c] } }'],
    [
      'zones: [a, b]\nclients: { c: { count: 2, zones: [a, b] } }',
      'sites: { a: { servers: [zk1, zk3], clients: [c] }, b: { servers: [zk2], clients: [c] } }',
    ],
    [
      'clients: { c: {}, d: {} }\nexpect: [{ sessionSurvives: [c, d] }]',
      '{ session: Expired, client: [c, d], times: 0 }',
    ],
    ['clients: { c: { connectTo: zk1 } }', 'servers: zk1'],
    ['clients: { c: { does: [{ write: /a, value: x }] } }', '{ set: /a, data: x }'],
    [
      'clients: { c: { does: [{ at: 2s, every: 1s, for: 5s, ls: / }] } }',
      '{ from: 2s, every: 1s, until: 7s, children: / }',
    ],
    ['faults: [{ time: 1s, kill: zk1 }]', 'timeline: [{ at: 1s, crash: zk1 }]'],
    ['timeline: [{ at: 5s, rollingRestart: all, gap: 3s }]', '{ every: 3s, from: 2s, restart: next server }'],
    ['timeline: [{ at: 5s, partition: [leader, others] }]', 'rest'],
    ['expect: { downtime: 5s, recovers: true }', 'expect: [{ outage: { atMost: 5s } }, { live: true }]'],
  ])('for %j', (guess, line) => {
    expect(linesFor(HEAD + guess)).toEqual([line]);
  });

  it('without a time, if the fault is asked for during a run', () => {
    expect(compileRequestedFaults('fault', planOf(HEAD), ['kill: zk1'])).toMatchObject({
      problems: [{ suggestion: '{ crash: zk1 }' }],
    });
  });
});

it.each([
  ['expect: [{ outage: { atLeast: 5s } }]', 'a time'],
  ['expect: [{ staleReads: 0 }]', 'reads may be stale'],
  ['timeline: [{ at: 1s, crash: 2 followers }]', '`minority`'],
  ['clients: { a: { does: [{ lock: /a }] } }', '`ephemeral: true`'],
])('`%s` gets no line that says something else', (line, expected) => {
  const [problem] = problemsOf(HEAD + line);
  expect(problem?.expected).toContain(expected);
  expect(problem?.suggestion).toBeUndefined();
});

describe('one message', () => {
  it('names the mistakes of words, shapes, names and times together', () => {
    const entries = [
      'at: 1s, stop: zk1',
      'at: 2, pause: zk2',
      'at: 3s, earthquake: all',
      'at: 4s, pause: zk9',
      'at: 1h, heal: all',
    ];
    const text = `${HEAD}timeline:\n${entries.map((entry) => `  - { ${entry} }\n`).join('')}`;
    expect(problemsOf(text).map(({ line }) => line)).toEqual([7, 8, 9, 10, 11]);
  });

  it.each([
    'timeline: [{ at: 1s, safekeeping: zk1 }, { at: 2s, restore: zk1 }]',
    'timeline: [{ at: soon, link: [zk1, zk2], loss: 1% }]',
    'timeline: [{ at: 1s, link: [zk1, zk2], loss: heavy }]',
    'clients: { a: { count: many } }\ntimeline: [{ at: 1s, pause: a-1 }]',
  ])('names no mistake that only follows from another: %j', (lines) => {
    expect(problemsOf(HEAD + lines)).toHaveLength(1);
  });

  it.each(['weather: bad', '  weather: bad', 'timeline: [{ at: 1s, weather: bad }]'])(
    'lists only a few keys for %j',
    (line) => {
      expect(problemsOf(HEAD + line)[0]?.expected.match(/`\w+`/g)).toHaveLength(8);
    },
  );

  it('comes for usual words with any values', async () => {
    const word = fc.constantFrom(
      ...'kill zones zone servers does drop from to disk action every at for lost leader 5s 1% constructor __proto__'.split(
        ' ',
      ),
    );
    const value = fc.anything({
      key: word,
      values: [word, fc.constantFrom(null, true, -1, 2.5, 1e12)],
      maxDepth: 2,
    });
    const entry = fc.dictionary(word, value, { maxKeys: 3 });
    const list = fc.array(fc.oneof(entry, value), { maxLength: 2 });
    const file = fc.record({
      ensemble: entry,
      zones: value,
      clients: fc.record({ a: entry }),
      timeline: list,
      expect: list,
    });
    await fc.assert(
      fc.property(file, (data) => {
        expect(problemsOf(JSON.stringify(data))).not.toEqual([]);
      }),
    );
  });
});

it.each([
  ['timeline: [{ at: 5s, link: zk1, loss: 100%, port: 3888 }]', 'refuse: zk1, port: election'],
  ['dataSize: 500MB', 'data: { size: 500MB }'],
  ['expect: [{ event: committed, at: 5s }]', 'what is counted has `from` and `until`'],
  ['expect: [{ znode: /a, ephemeral: true }]', '`owner` with the name of a client'],
])('%s is told the way', (guess, advice) => {
  expect(problemsOf(APP + guess)).toMatchObject([{ expected: expect.stringContaining(advice) as string }]);
});

it('the spellings of a zoo.cfg and of networks need no hint', () => {
  const plan = planOf('ensemble: { servers: 3, forceSync: no }\nnetwork: { bandwidth: 8Mbps }\nduration: 5s');
  expect([plan.ensemble.forceSync, plan.network.bandwidth]).toEqual([false, 1_000_000]);
});

describe('`steps`, which is a key of its own and a synonym of `timeline`', () => {
  it.each([
    ['steps: judged\ngaps: brokn', 'gaps'],
    ['steps: judgd', 'steps'],
  ])('is not taken for the timeline in %j', (lines, key) => {
    const messages = problemsOf(`${APP}${lines}`).map(({ message }) => message);
    expect(messages).toEqual([expect.stringMatching(`^${key}: `)]);
  });

  it('is taken for the timeline if it has a list', () => {
    expect(linesFor(`${APP}steps: [{ at: 5s, crash: zk1 }]`)).toEqual(['timeline: [{ at: 5s, crash: zk1 }]']);
  });
});
