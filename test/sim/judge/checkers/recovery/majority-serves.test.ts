import { describe, expect, it } from 'vitest';
import { defined } from '../../../../../protocol/assert.ts';
import { LearnerHandler } from '../../../../../protocol/leader/learner-handler.ts';
import { QuorumMaj } from '../../../../../protocol/quorum.ts';
import { ReadTimeout } from '../../../../../protocol/timers.ts';
import { runSimulation } from '../../../../../sim/run/simulation.ts';
import type { PromiseResult } from '../../../../../sim/model/trace/result.ts';
import { planOf } from '../../../../support/scenarios/scenario-text.ts';
import { all, promisesOf, replaceMethod } from '../../../../support/sim/planted/planted.ts';

const NAME = 'majority-serves';
const EXPECTED = `expect: [{ promise: ${NAME}, is: kept }]`;

/** zk3 leads at first. An attempt takes 1.6 s, so with one sick voter the deadline is 11.2 s. */
const scenario = (timeline: string, more = '', release = 'repaired') =>
  planOf(`
ensemble: { servers: 3, tickTime: 200ms, initLimit: 5, syncLimit: 3 }
release: ${release}
processes: { boot: 300ms }
clients: { app: { servers: [zk1], does: [{ every: 500ms, set: / }] } }
timeline: [${timeline}]
duration: 40s
settling: 5s
${more}`);

const verdictOf = (...given: Parameters<typeof scenario>): PromiseResult =>
  defined(
    promisesOf(scenario(...given), '1').find(({ name }) => name === NAME),
    'the promise',
  );

const heal = (servers: string): string => `{ at: 1100ms, healOnly: [${servers}], endsEarly: true }`;
const HUNG = '{ at: 900ms, stallDisk: zk2 }, { at: 1s, restart: zk3 }';
/** The latency makes zk1 and zk2 give up together. */
const FAR = 'network: { latency: 20ms }';
const CLOSED = '{ at: 1s, fullBacklog: zk3, port: quorum }, { at: 1s, restart: all }';
const CUT = '{ at: 900ms, partition: [zk1, zk2] }, { at: 1s, restart: zk1 }';
const CRASH_LOOP = '{ every: 1500ms, from: 1s, crash: zk2, restartAfter: 0s }';

describe('a healthy quorum', () => {
  it.each([
    [
      'ZABSIM-49',
      'a hung disk',
      `${HUNG}, ${heal('zk1, zk3')}`,
      'no-service',
      /disk of zk2 stalled.*\nzk\d [^\n]*zk2 [^\n]*It chose zk2 \d+ more times/s,
    ],
    [
      'ZABSIM-50',
      'a closed port',
      `${CLOSED}, ${heal('zk1, zk2')}`,
      'no-service',
      /zk3 [^\n]*quorum port.*\nzk\d elected zk3 [^\n]*It chose zk3 \d+ more times/s,
    ],
    [
      'ZABSIM-51',
      'a cut between followers',
      `${CUT}, ${heal('zk1, zk3')}`,
      'member-left-out',
      /zk1 was cut off from zk2.*\nzk1 voted for itself.*\nzk1 did(?: not|n't) serve/s,
    ],
  ])('does not serve with %s and %s, and serves in the repaired model', (issue, _, timeline, rule, facts) => {
    const more = issue === 'ZABSIM-50' ? FAR : '';
    const { chain, ...broken } = defined(
      runSimulation(scenario(timeline, more, issue), '1').promises.find(({ name }) => name === NAME),
      'the promise',
    );
    expect(broken).toMatchObject({ kept: false, rule });
    expect(chain?.links.map(({ text }) => text).join('\n')).toMatch(facts);
    expect(verdictOf(timeline, more).witness).toMatch(/served and committed from/);
  });

  it('has its whole deadline, and no more', () => {
    const { atMs } = verdictOf(`${HUNG}, ${heal('zk1, zk3')}`, '', 'ZABSIM-49');
    expect(atMs).toBeGreaterThan(1300 + 11_200);
    expect(atMs).toBeLessThan(1300 + 11_200 + 1600);
  });

  it('is not tested if nothing is written while it serves', () => {
    const plan = scenario(heal('zk1, zk2'));
    const promise = promisesOf({ ...plan, clients: [] }, '1').find(({ name }) => name === NAME);
    expect(promise?.notTested).toMatch(/no healthy quorum committed a txn/);
  });

  it('is judged although another server crashes again and again', () => {
    const { witness } = verdictOf(CRASH_LOOP, EXPECTED);
    expect(witness).toMatch(/^zk1 and zk3 served/);
  });

  it('does not exist while two of three servers are sick', () => {
    const timeline = '{ at: 900ms, stallDisk: zk1 }, { at: 900ms, isolate: zk2 }';
    expect(verdictOf(timeline, EXPECTED, '3.9.6').notTested).toBe('the healthy servers were no quorum');
  });

  it('is not tested if the fault phase ends before its deadline', () => {
    const plan = { ...scenario(HUNG, EXPECTED, 'ZABSIM-49'), durationMs: 9000 };
    expect(promisesOf(plan, '1').find(({ name }) => name === NAME)?.notTested).toMatch(
      /before their deadline/,
    );
  });

  it.each([
    [
      'outlasts the run',
      '{ at: 32s, partition: [zk1, zk2] }, { at: 32s, restart: zk1 }',
      /before their deadline/,
    ],
    [
      'is excused',
      '{ at: 20s, partition: [zk2, zk3] }, { at: 20s, slowCpu: zk3, stage: 1ms }',
      /stayed the leader/,
    ],
  ])('is not tested by earlier service if a later standstill %s', (_, timeline, why) => {
    const { checked, notTested } = verdictOf(timeline, EXPECTED, 'ZABSIM-51');
    expect(checked).toBeGreaterThan(0);
    expect(notTested).toMatch(why);
  });

  it('is the one of healOnly, if a cut leaves a choice', () => {
    const { witness } = verdictOf(`{ at: 1s, partition: [zk1, zk2] }, ${heal('zk2, zk3')}`);
    expect(witness).toMatch(/^zk2 and zk3 served/);
  });
});

describe('in the repaired model, three healthy servers of five serve', () => {
  it.each([
    [
      'if two of them reach no other follower',
      'partition: [[zk1, zk2], [zk3, zk4]]',
      'restart: [zk1, zk2]',
      5,
    ],
    ['if the best vote reaches only one of them', 'partition: [zk5, [zk1, zk2, zk3]]', 'crash: zk3', 4],
  ])('%s', (_, cut, second, third) => {
    const plan = planOf(`
ensemble: { servers: 5, tickTime: 200ms, initLimit: 10, syncLimit: 5 }
clients: { app: { servers: [zk1], does: [{ every: 1s, set: / }] } }
timeline: [{ at: 2s, ${cut} }, { at: 2s, ${second} }, { at: 3s, healOnly: [zk1, zk2, zk${third}], endsEarly: true }]
duration: 5m`);
    expect(promisesOf(plan, '1').find(({ name }) => name === NAME)?.witness).toMatch(/served/);
  });
});

it.each([
  ['expects the promise', EXPECTED],
  ['does not ask for the promise', ''],
])('a violation fails a run that %s', (_, expected) => {
  const result = runSimulation(scenario(HUNG, expected, 'ZABSIM-49'), '1');
  expect(result.verdict).toBe('broken');
  expect(result.promises.find(({ name }) => name === NAME)).toMatchObject({ harm: 'serviceDown' });
});

describe('a sick leader', () => {
  it('that keeps its quorum by heartbeats leaves the promise not tested', () => {
    const { notTested } = verdictOf(`{ at: 1s, partition: [zk1, zk3] }, ${heal('zk1, zk2')}`);
    expect(notTested).toBe('zk3 was not healthy, but it stayed the leader of a quorum');
  });

  it('that only believes in its quorum is no excuse', () => {
    const remove = all(
      replaceMethod(ReadTimeout, 'start', () => () => undefined),
      replaceMethod(LearnerHandler, 'isSynced', () => () => true),
    );
    try {
      expect(verdictOf(`{ at: 1s, isolate: zk3 }, ${heal('zk1, zk2')}`).rule).toBe('nothing-committed');
    } finally {
      remove();
    }
  });
});

describe('healthy servers with disks that are slower than initLimit', () => {
  const SLOW = 'disks: { fsync: 1500ms }';

  it('leave the promise not tested', () => {
    expect(verdictOf('{ at: 1s, isolate: zk3 }', `${SLOW}\n${EXPECTED}`).notTested).toMatch(/overloaded/);
  });

  it('are made fast after healOnly, so that they serve', () => {
    expect(verdictOf(`{ at: 1s, isolate: zk3 }, ${heal('zk1, zk2')}`, SLOW).witness).toMatch(/served/);
  });

  it('are no excuse for a defect that stays when they are fast', () => {
    const remove = replaceMethod(QuorumMaj, 'containsQuorum', () => (_, acks) => acks.size === 3);
    try {
      expect(verdictOf(`{ at: 1s, isolate: zk3 }, ${heal('zk1, zk2')}`, SLOW).rule).toBe('no-service');
    } finally {
      remove();
    }
  });
});

describe('healOnly', () => {
  const timeline = `{ at: 900ms, isolate: zk1 }, { at: 900ms, isolate: zk3 }, ${heal('zk1, zk2')},
    { at: 2s, pause: zk2 }, { at: 2s, restart: zk1 }, { at: 2s, pause: zk3 }`;
  const result = runSimulation(scenario(timeline), '1');

  it('ends the faults of its servers, and leaves out their later ones', () => {
    const lasts = result.faults.map(({ text, endedAtMs = 0 }) => [text.split(',')[0], endedAtMs > 1100]);
    expect(lasts).toEqual([
      ['isolate: zk1', false],
      ['isolate: zk3', true],
      ['healOnly: [zk1', false],
      ['pause: zk3', true],
    ]);
  });

  it('ends the fault phase once the promise is decided, also in a run without verdicts', () => {
    expect(result.virtualMs).toBeLessThan(10_000);
    expect(runSimulation(scenario(timeline), '1', { checkers: false }).fingerprint).toBe(result.fingerprint);
  });
});
