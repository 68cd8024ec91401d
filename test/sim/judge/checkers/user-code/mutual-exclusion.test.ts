import { describe, expect, it } from 'vitest';
import { sessionId } from '../../../../../protocol/ids.ts';
import { NO_TXNS } from '../../../../../protocol/zxid.ts';
import { clientParty, slotParty } from '../../../../../sim/model/trace/party.ts';
import {
  ALICE,
  BOB,
  createRequest,
  createTxn,
  EPHEMERAL,
  errorTxn,
  getDataRequest as read,
  SEQUENTIAL,
  setDataTxn,
} from '../../../../support/sim/trace-builder.ts';
import { APP, CodeTrace, RUN_MS, type Steps } from './code-trace.ts';

const NAME = 'mutual-exclusion';
const PLACE = '/q/n-0000000001';
const CLOSE = { type: 'closeSession', paths: [] } as const;
const NEW = { session: sessionId('0x99') };
/** Alice's second session slot. */
const SECOND = slotParty(ALICE, 1);
/** Programs that report over HTTP. */
const [ONE, TWO] = [clientParty(4), clientParty(5)];

const deletion = (path: string) => ({ type: 'delete', path }) as const;
const list = (watch: boolean) => ({ op: 'getChildren', path: '/q', watch }) as const;
const setUp = (): CodeTrace => new CodeTrace().does(APP, createTxn('/q', 1));
const nothing: Steps = () => undefined;
const owns =
  (path: string): Steps =>
  (t) =>
    t.does(ALICE, createTxn(path, 2, true));
const deletes =
  (path: string): Steps =>
  (t) =>
    t.does(APP, deletion(path));
const creates =
  (path: string): Steps =>
  (t) =>
    t.does(APP, createTxn(path, 1));
const reads: Steps = (t) => t.asks(ALICE, read('/q'));
const sets: Steps = (t) => t.does(APP, setDataTxn('/q', 1));
const expires: Steps = (t) => t.does(ALICE, CLOSE);
const disconnects: Steps = (t) => t.is(ALICE, 'Disconnected');

it('two in a section without an overlap fail, whatever has happened', () => {
  const trace = setUp().enter(ALICE).pause(ALICE);
  trace.emit(1, { type: 'sessionExpired', sessionId: sessionId('0x1'), timeOut: RUN_MS }).enter(BOB);
  expect(
    trace
      .evidence(NAME)
      .replaceAll(/[\d.]+ s/g, 'T')
      .split('\n')
      .slice(0, 4),
  ).toEqual([
    'client bob entered `work` at T',
    'but client alice, which had entered it at T, was still in it',
    'client alice was paused at T',
    'the servers ended the session of client alice at T',
  ]);
});

it('the evidence says that an overlap had no cause, and leaves out a pause before the entry', () => {
  const evidence = setUp().pause(ALICE).resume(ALICE).wait(200).enter(ALICE, 100).enter(BOB).evidence(NAME);
  expect(evidence).toMatch(/was still in it\n`overlap` does not apply/);
  expect(evidence).not.toContain('was paused at');
});

it.each<[string, boolean, Steps]>([
  ['its own second entry', false, (t) => t.enter(ALICE)],
  [
    'an entry of its other thread',
    true,
    (t) => t.emit(ALICE, { type: 'entered', section: 'work', overlapMs: 0, isOtherThread: true }),
  ],
  ['an entry after it has entered again and left once', true, (t) => t.enter(ALICE).leave(ALICE).enter(BOB)],
  [
    'an entry after it has entered again and left twice',
    false,
    (t) => t.enter(ALICE).leave(ALICE).leave(ALICE).enter(BOB),
  ],
  ['an entry after it has entered again and crashed', false, (t) => t.enter(ALICE).crash(ALICE).enter(BOB)],
  ['an entry after its crash', false, (t) => t.crash(ALICE).enter(BOB)],
  ['an entry after the crash of a third', true, (t) => t.crash(APP).enter(BOB)],
  ['an entry after it has left', false, (t) => t.leave(ALICE).enter(BOB)],
  ['an entry after a third has left', true, (t) => t.leave(APP).enter(BOB)],
  ['an entry into another section', false, (t) => t.enter(BOB, 0, 'other')],
])('a holder and %s break the promise: %s', (_, isBroken, steps) => {
  expect(setUp().enter(ALICE).with(steps).breaks(NAME)).toBe(isBroken);
});

describe('an overlap of 100 ms', () => {
  const isExcused = (before: Steps, during: Steps): boolean =>
    !setUp().with(before).enter(ALICE, 100).with(during).enter(BOB).breaks(NAME);

  it.each<[string, boolean, Steps]>([
    ['nothing', false, nothing],
    ['a pause', true, (t) => t.pause(ALICE).wait(500)],
    ['a pause of the second client', true, (t) => t.pause(BOB).resume(BOB)],
    ['a pause of a third', false, (t) => t.pause(APP)],
    ['a pause 99 ms ago', true, (t) => t.pause(ALICE).resume(ALICE).wait(98)],
    ['a pause 100 ms ago', false, (t) => t.pause(ALICE).resume(ALICE).wait(99)],
    ['a lost connection', true, (t) => t.with(disconnects).wait(500)],
    [
      'a connection that is long back',
      false,
      (t) => t.with(disconnects).is(ALICE, 'SyncConnected').wait(100),
    ],
    ['a session that was never connected', false, (t) => t.is(ALICE, 'Disconnected', NEW)],
    ['a wrong clock', true, (t) => t.strike('clock', ALICE).heal('link', ALICE).wait(500)],
    ['a clock that is long right', false, (t) => t.strike('clock', ALICE).heal('clock', ALICE).wait(100)],
    ['another fault', false, (t) => t.strike('link', ALICE, 1)],
    ['an expiry', true, (t) => t.with(expires).is(ALICE, 'Expired').wait(500)],
    ['an expiry during a request', true, (t) => [t.invoke(ALICE, read('/q')), expires(t)]],
    ['an expiry of a third', false, (t) => t.does(APP, CLOSE)],
    ['its own close', false, (t) => [t.invoke(ALICE, { op: 'closeSession' }), reads(t), expires(t)]],
    [
      'an expiry while another of its handles closes',
      true,
      (t) => [t.is(SECOND, 'SyncConnected', NEW).invoke(SECOND, { op: 'closeSession' }), expires(t)],
    ],
    [
      'its own close after another of its handles has closed',
      false,
      (t) => [t.invoke(ALICE, { op: 'closeSession' }), t.asks(SECOND, { op: 'closeSession' }), expires(t)],
    ],
    ['an expiry after an earlier close', true, (t) => t.asks(ALICE, { op: 'closeSession' }).with(expires)],
  ])('after %s during the stay is excused: %s', (_, expected, steps) => {
    expect(isExcused(nothing, steps)).toBe(expected);
  });

  const loses =
    (path: string): Steps =>
    (t) =>
      t.with(owns(path)).with(deletes(path));

  it.each<[string, boolean, Steps]>([
    ['an unnoticed expiry', true, (t) => t.with(expires).wait(500)],
    ['an expiry that it has just noticed', true, (t) => t.with(expires).is(ALICE, 'Expired').wait(98)],
    ['an expiry that it has long noticed', false, (t) => t.with(expires).is(ALICE, 'Expired').wait(99)],
    [
      'an expiry that it has foreseen',
      false,
      (t) => t.with(disconnects).is(ALICE, 'Closed').with(expires).wait(100),
    ],
    [
      'an expiry of a replaced session',
      false,
      (t) => t.with(disconnects).is(ALICE, 'SyncConnected', NEW).with(expires).wait(100),
    ],
    [
      'an expiry of one of two sessions',
      true,
      (t) => t.is(ALICE, 'SyncConnected', NEW).with(expires).wait(100),
    ],
    [
      'an expiry after a reconnect',
      true,
      (t) => t.with(disconnects).is(ALICE, 'SyncConnected').with(expires).wait(100),
    ],
    ['an expiry of its last process', false, (t) => t.with(expires).crash(ALICE).start(ALICE)],
    ['an unnoticed change', true, (t) => t.with(reads).with(sets).wait(500)],
    [
      'a change of its own znode that it has read',
      false,
      (t) => t.with(owns('/l')).does(APP, setDataTxn('/l', 1)).asks(ALICE, read('/l')),
    ],
    [
      'a replaced znode that it has just missed',
      true,
      (t) => t.asks(ALICE, read('/l')).with(loses('/l')).with(creates('/l')).asks(ALICE, read('/l')),
    ],
    [
      'a change long after a loss',
      true,
      (t) => t.with(loses('/l')).asks(ALICE, read('/l')).wait(200).with(creates('/l')),
    ],
    ['a change that it has read', false, (t) => t.with(reads).with(sets).with(reads)],
    [
      'a change that a stale read has missed',
      true,
      (t) => t.with(reads).with(sets).asks(ALICE, read('/q'), NO_TXNS),
    ],
    ['a lost znode that it has just missed', true, (t) => t.with(loses('/l')).asks(ALICE, read('/l'))],
    [
      'a lost place that it has long missed',
      false,
      (t) => t.with(loses(PLACE)).asks(ALICE, list(false)).wait(100),
    ],
  ])('after %s before the entry is excused: %s', (_, expected, steps) => {
    expect(isExcused(steps, nothing)).toBe(expected);
  });

  const lists =
    (watch: boolean): Steps =>
    (t) =>
      t.asks(ALICE, list(watch));
  const watches: Steps = (t) => t.asks(ALICE, { op: 'addWatch', path: '/q', mode: 1 });
  const SET = setDataTxn('/q', 1);

  it.each<[string, boolean, Steps, Steps]>([
    ['another deletes its znode', true, owns(PLACE), deletes(PLACE)],
    ['another sets its znode', true, owns(PLACE), (t) => t.does(APP, setDataTxn(PLACE, 1))],
    [
      'it deletes its znode for another',
      false,
      owns('/l'),
      (t) => t.does(ALICE, deletion('/l')).with(creates('/l')),
    ],
    ['another sets what it has read', true, reads, sets],
    ['it sets what it has read', false, reads, (t) => t.does(ALICE, SET)],
    ['another sets what it has not read', false, nothing, sets],
    ['it reads a known change again', false, (t) => t.with(reads).with(sets).with(reads), reads],
    ['a multi sets what it has read', true, reads, (t) => t.does(APP, { type: 'multi', txns: [SET] })],
    ['such a multi fails', false, reads, (t) => t.does(APP, { type: 'multi', txns: [SET, errorTxn(-101)] })],
    [
      'a multi only checks it',
      false,
      reads,
      (t) => t.does(APP, { type: 'multi', txns: [{ ...SET, type: 'check' }] }),
    ],
    ['its predecessor goes', false, (t) => t.with(creates(PLACE)).asks(ALICE, read(PLACE)), deletes(PLACE)],
    ['another joins its queue', false, lists(false), creates(PLACE)],
    ['another joins a queue that it watches', true, lists(true), creates(PLACE)],
    [
      'a member joins its list of getChildren2',
      true,
      (t) => t.asks(ALICE, { ...list(false), op: 'getChildren2' }),
      creates('/q/bob'),
    ],
    ['a private znode joins its list', false, lists(true), creates('/q/~zabsim1~a')],
    ['its container is removed', true, reads, (t) => t.does(APP, { type: 'deleteContainer', path: '/q' })],
    ['a new leader commits a change', true, reads, (t) => t.flush(t.propose(SET).zxid).lead(2, 2)],
    [
      'another deletes a place that it has only set',
      false,
      (t) => t.with(creates(PLACE)).does(ALICE, setDataTxn(PLACE, 1)),
      deletes(PLACE),
    ],
    [
      'another takes the znode of its closed session',
      false,
      (t) => [
        t.with(owns('/l')).invoke(ALICE, { op: 'closeSession' }),
        t.does(ALICE, { ...CLOSE, paths: ['/l'] }),
      ],
      creates('/l'),
    ],
    ['a member joins its list', true, lists(false), creates('/q/bob')],
    [
      'a member of its list expires',
      true,
      (t) => t.does(APP, createTxn('/q/a', 1, true)).with(lists(false)),
      (t) => t.does(APP, { ...CLOSE, paths: ['/q/a'] }),
    ],
    [
      'a member of its list gets data',
      false,
      (t) => t.with(creates('/q/a')).with(lists(true)),
      (t) => t.does(APP, setDataTxn('/q/a', 1)),
    ],
    ['a znode appears below its persistent watch', true, watches, creates(PLACE)],
    ['a znode appears elsewhere', false, watches, creates('/other')],
  ])('when %s is excused: %s', (_, expected, before, during) => {
    expect(isExcused(before, during)).toBe(expected);
  });

  it.each<[string, Steps, number]>([
    ['in one piece', nothing, 99],
    ['while the first enters again', (t) => t.wait(50).enter(ALICE).leave(ALICE), 47],
    ['around a pause of the first', (t) => t.pause(ALICE).wait(900).resume(ALICE), 98],
    ['around a pause of the second', (t) => t.pause(BOB).wait(900).resume(BOB), 98],
    ['around a common pause', (t) => t.pause(ALICE).pause(BOB).wait(900).resume(BOB).resume(ALICE), 98],
    ['in two visits of the other', (t) => t.wait(59).leave(BOB).wait(900).enter(BOB), 39],
    ['with a client that has crashed in a pause', (t) => t.pause(BOB).crash(BOB).enter(BOB), 98],
    ['while a third visits another section', (t) => t.enter(APP, 0, 'other').leave(APP, 'other'), 97],
  ])('may pass %s, but no ms more', (_, steps, restMs) => {
    const after = (ms: number): string =>
      setUp()
        .enter(ALICE)
        .with(expires)
        .enter(BOB, 100)
        .leave(BOB)
        .leave(ALICE)
        .enter(ALICE, 100)
        .enter(BOB)
        .with(steps)
        .wait(ms)
        .leave(ALICE)
        .evidence(NAME);
    expect(after(restMs)).toBe('');
    expect(after(restMs + 1)).toMatch(/stayed in it for more than 0.100 s, until [\d.]+ s(?!\n`overlap`)/);
  });

  describe('after the fault `expire`', () => {
    const strikes: Steps = (t) => t.strike('expire', ALICE);
    const timesOut: Steps = (t) =>
      t.emit(1, { type: 'sessionExpired', sessionId: sessionId('0x1'), timeOut: RUN_MS });
    const reacts =
      (ms: number): Steps =>
      (t) =>
        t.with(disconnects).wait(ms);

    it.each<[string, boolean, Steps, Steps]>([
      ['leaves soon after its connection has ended', false, strikes, reacts(99)],
      ['leaves before its connection has ended', false, strikes, nothing],
      ['leaves too long after that', true, strikes, reacts(100)],
      ['waits for the news of the expiry', true, strikes, (t) => t.with(reacts(100)).is(ALICE, 'Expired')],
      ['keeps a silent connection for longer than its session', true, strikes, (t) => t.wait(RUN_MS)],
      ['had no connection anyway', true, (t) => t.with(strikes).with(disconnects), nothing],
      ['survived the fault and timed out later', true, (t) => t.with(strikes).with(timesOut), nothing],
      ['was not the target', true, (t) => t.strike('expire', BOB).strike('isolate', ALICE), nothing],
    ])('is used up by a holder that hears nothing for 900 ms, and %s: %s', (_, isBroken, before, after) => {
      const trace = setUp().enter(ALICE, 100).with(before).with(expires).enter(BOB).wait(900);
      expect(trace.with(after).leave(ALICE).breaks(NAME)).toBe(isBroken);
    });
  });

  it.each([
    [50, 'still in `work` when the run ended'],
    [200, 'broken'],
  ])('that has lasted for %i ms at the end gives: %s', (ms, verdict) => {
    expect(setUp().enter(ALICE, 100).with(expires).enter(BOB).wait(ms).settle().verdictOf(NAME)).toContain(
      verdict,
    );
  });

  it.each<[string, boolean, Steps, Steps]>([
    ['never looks at it', false, nothing, nothing],
    ['looks at another one', false, nothing, (t) => t.asks(ALICE, read('/other'))],
    ['polls it', true, nothing, reads],
    ['polls its parent', true, nothing, (t) => t.asks(ALICE, read('/'))],
    ['watches it', true, (t) => t.asks(ALICE, { ...read('/q'), watch: true }), nothing],
    ['watches it for good', true, watches, nothing],
    ['has no connection', true, disconnects, nothing],
    ['may be slowed by a fault', true, (t) => t.strike('slowDisk', 1), nothing],
  ])(
    'after the second has set a znode itself, if the first %s, is excused: %s',
    (_, expected, before, during) => {
      const trace = setUp().with(before).with(reads).atOnce().enter(ALICE, 100).does(BOB, SET).enter(BOB);
      expect(trace.with(during).leave(ALICE).breaks(NAME)).toBe(!expected);
    },
  );

  it('is not excused by a change of the first that the second never looks at', () => {
    const trace = setUp().asks(BOB, read('/q')).does(ALICE, SET).enter(ALICE, 100).enter(BOB);
    expect(trace.leave(ALICE).breaks(NAME)).toBe(true);
  });

  it('of programs that report over HTTP needs a cause in any client', () => {
    const after = (steps: Steps): boolean => setUp().enter(ONE, 100).with(steps).enter(TWO).breaks(NAME);
    expect([after(expires), after((t) => t.pause(1))]).toEqual([false, true]);
  });
});

describe('a run is a test', () => {
  const takes = createRequest('/l', EPHEMERAL);
  const holding = (overlapMs = 0): CodeTrace =>
    setUp().with(owns('/l')).asks(ALICE, takes).enter(ALICE, overlapMs);
  const tries: Steps = (t) => t.asks(BOB, takes);
  const frees: Steps = (t) => t.leave(ALICE).does(ALICE, deletion('/l'));
  const follows: Steps = (t) => t.with(frees).with(tries).enter(BOB);
  const HELD = 'held: 2 clients entered `work` 2 times, 1 time after waiting for another';
  const NO_WAIT = 'no client had to wait in ZooKeeper for another one to leave `work`';
  const ALONE = 'only one client entered `work`';
  const event = {
    type: 'watchEvent',
    eventType: 'NodeDeleted',
    path: '/l',
    zxid: NO_TXNS,
    watches: 1,
  } as const;

  it.each<[string, Steps, string, string?]>([
    ['the second has waited', (t) => t.with(tries).with(follows), HELD],
    ['it has waited with a multi', (t) => t.asks(BOB, { op: 'multi', ops: [takes] }).with(follows), HELD],
    ['it has waited for a persistent znode', (t) => t.asks(BOB, createRequest('/l')).with(follows), HELD],
    ['a watch has let it in', (t) => t.with(tries).with(frees).emit(BOB, event).enter(BOB), HELD],
    [
      'another section is empty',
      (t) => t.with(tries).with(follows).enter(BOB, 0, 'x').atOnce().leave(BOB, 'x'),
      'no stay in `x`',
    ],
    ['the second comes late', follows, NO_WAIT, 'meeting'],
    ['it has asked for another znode', (t) => t.asks(BOB, read('/q')).with(follows), NO_WAIT, 'meeting'],
    [
      'it has only deleted',
      (t) => t.asks(BOB, { op: 'delete', path: '/l', version: -1 }).with(follows),
      NO_WAIT,
      'meeting',
    ],
    ['it does not ask again', (t) => t.with(tries).with(frees).enter(BOB), NO_WAIT, 'meeting'],
    ['the znode never changes', (t) => t.with(tries).leave(ALICE).with(tries).enter(BOB), NO_WAIT, 'meeting'],
    [
      'the two only take turns',
      (t) => t.with(follows).leave(BOB).with(owns('/l')).asks(ALICE, takes).enter(ALICE),
      NO_WAIT,
      'meeting',
    ],
    ['one is alone', (t) => t.asks(ALICE, takes).with(frees).asks(ALICE, takes).enter(ALICE), ALONE],
    ['only a client without code has asked', (t) => t.asks(APP, takes), ALONE],
    ['the second wants another znode', (t) => t.asks(BOB, read('/q')), ALONE],
    ['the second is kept out', tries, ALONE, 'rival'],
    [
      'each has its own section',
      (t) => t.with(tries).with(frees).with(tries).enter(BOB, 0, 'bob'),
      ALONE,
      'rival',
    ],
  ])('or not, if %s', (_, steps, verdict, lacks?: string) => {
    const trace = holding().with(steps).settle();
    expect(trace.verdictOf(NAME)).toContain(verdict);
    expect(trace.checker(NAME).lacks).toBe(lacks);
  });

  it.each([
    ['queued', createRequest('/q/n-', SEQUENTIAL), HELD],
    ['read the queue', list(false), HELD],
    ['only created the parent', createRequest('/q'), NO_WAIT],
  ])('or not, if the second has %s before the first entry', (_, request, verdict) => {
    const trace = setUp().asks(BOB, request).with(owns(PLACE)).asks(ALICE, list(false)).enter(ALICE);
    trace.leave(ALICE).does(ALICE, deletion(PLACE)).asks(BOB, list(false)).enter(BOB);
    expect(trace.verdictOf(NAME)).toContain(verdict);
  });

  it.each<[string, string | undefined, () => CodeTrace]>([
    ['a lock', 'rival', () => setUp().asks(ALICE, takes).with(tries).enter(ALICE)],
    [
      'trees of their own',
      undefined,
      () => new CodeTrace({ control: 'trees' }).asks(ALICE, takes).with(tries).enter(ALICE),
    ],
    [
      'the configuration',
      undefined,
      () => setUp().asks(ALICE, read('/zookeeper/config')).asks(BOB, read('/zookeeper/config')).enter(ALICE),
    ],
    [
      'a lock during an empty stay',
      undefined,
      () => setUp().enter(ALICE).leave(ALICE).asks(ALICE, takes).with(tries).enter(ALICE).atOnce(),
    ],
    ['its own persistent znode', undefined, () => holding().asks(ALICE, createRequest('/l'))],
    [
      'a parent, just before the entry',
      undefined,
      () => setUp().with(reads).asks(BOB, createRequest('/q')).atOnce().enter(ALICE),
    ],
    [
      'a znode that changed just before the entry',
      'meeting',
      () => {
        const trace = setUp().with(reads).asks(BOB, read('/q'));
        trace
          .commit(trace.propose(setDataTxn('/q', 1)).zxid)
          .atOnce()
          .enter(ALICE);
        return trace.leave(ALICE).asks(BOB, read('/q')).enter(BOB);
      },
    ],
    [
      'nothing, beside a section of one',
      'meeting',
      () => setUp().enter(BOB, 0, 'own').enter(ALICE).leave(ALICE).enter(BOB),
    ],
  ])('not if clients only ask for %s; it then lacks: %s', (_, lacks, trace) => {
    expect(trace().settle().checker(NAME).lacks).toBe(lacks);
  });

  it.each<[string, Steps]>([
    ['a pause', (t) => t.pause(ALICE).resume(ALICE)],
    ['a fault of its clock', (t) => t.strike('clock', ALICE)],
    ['the loss of its connection', disconnects],
    ['the end of its session', expires],
  ])('whose witness names %s, and counts the entries into the empty section', (cause, steps) => {
    const trace = setUp()
      .enter(ALICE, 100)
      .wait(200)
      .with(steps)
      .enter(ONE)
      .wait(9)
      .leave(ALICE)
      .enter(ALICE, 100)
      .leave(ALICE);
    expect(trace.checker(NAME)).toMatchObject({
      checked: 1,
      witness: `2 clients entered \`work\` 3 times; the longest overlap was 0.010 s, of alice after ${cause}`,
    });
  });

  it.each([
    [99, HELD],
    [100, NO_WAIT],
  ])('or not, if the second has used %i other znodes since it asked', (count, verdict) => {
    const trace = holding().with(tries);
    for (let number = 0; number < count; number++) trace.asks(BOB, read(`/other-${number}`));
    expect(trace.with(follows).verdictOf(NAME)).toContain(verdict);
  });

  it('in which a holder that has won its section back may be late once more', () => {
    const isLate: Steps = (t) => t.with(deletes('/l')).with(tries).enter(BOB).wait(70).leave(BOB);
    const trace = holding(100)
      .with(isLate)
      .with(owns('/l'))
      .asks(ALICE, takes)
      .enter(ALICE, 100)
      .leave(ALICE);
    expect(trace.with(isLate).leave(ALICE).breaks(NAME)).toBe(false);
  });

  it('of a program that reports over HTTP and enters again', () => {
    const trace = setUp().enter(ONE).enter(ONE).leave(ONE).leave(ONE).enter(TWO);
    expect(trace.verdictOf(NAME)).toBe('held: 2 clients entered `work` 3 times');
  });

  it('only if a stay takes time', () => {
    const trace = setUp().with(owns('/l')).asks(ALICE, takes).with(tries).enter(ALICE).atOnce().with(follows);
    expect(trace.atOnce().leave(BOB).verdictOf(NAME)).toContain('no stay in `work` took any time');
  });

  it('only if the overlap is shorter than the run', () => {
    const verdict = (ms: number): string => holding(ms).with(tries).with(follows).verdictOf(NAME);
    expect([verdict(RUN_MS - 1), verdict(RUN_MS)]).toEqual([HELD, expect.stringContaining('the whole run')]);
  });

  it.each([
    [100, 0, 'longer than every stay'],
    [101, 0, HELD],
    [50, 30, HELD],
  ])('or not, if a late holder stays for %i ms, and the second for %i ms more', (ms, moreMs, verdict) => {
    const trace = holding(100);
    const { length: before } = trace.records;
    trace.with(deletes('/l')).with(tries).enter(BOB);
    trace.wait(ms - 1 - (trace.records.length - before)).leave(ALICE);
    expect(trace.wait(moreMs).leave(BOB).verdictOf(NAME)).toContain(verdict);
  });

  it('with the longest overlap and its most telling cause as the witness', () => {
    const trace = holding(100)
      .with(disconnects)
      .with(deletes('/l'))
      .with(tries)
      .enter(BOB)
      .wait(39)
      .pause(ALICE);
    expect(trace.wait(100).settle().verdictOf(NAME)).toBe(
      `${HELD}; the longest overlap was 0.040 s, of alice after the loss of /l`,
    );
  });

  it.each<[string, Steps]>([
    ['held: 2 clients entered `work` 2 times', (t) => t.leave(ONE).enter(TWO)],
    [ALONE, (t) => t.leave(ONE).enter(ONE)],
    ['no stay', (t) => t.atOnce().leave(ONE).enter(TWO)],
  ])('of programs that report over HTTP only if two stay in it: %s', (verdict, steps) => {
    expect(setUp().enter(ONE, RUN_MS).with(steps).verdictOf(NAME)).toContain(verdict);
  });
});
