import { describe, expect, it } from 'vitest';
import type { ClientFunction } from '../../../../../reports/api/index.ts';
import { sessionId } from '../../../../../protocol/ids.ts';
import { NO_TXNS } from '../../../../../protocol/zxid.ts';
import type { Party } from '../../../../../sim/model/trace/party.ts';
import { ALICE, BOB } from '../../../../support/sim/trace-builder.ts';
import { APP, CodeTrace, RUN_MS, type Steps } from './code-trace.ts';
import { brokenIn, type Clients, run } from './waiting-code.ts';

describe('within', () => {
  const after =
    (time: string, limit = '3s'): ClientFunction =>
    async (_zk, { within, sleep, report }) => {
      within(limit, 'locked');
      await sleep(time);
      report('locked');
    };

  it.each<[boolean, string, Clients, string?]>([
    [true, 'a report in time', { alice: after('2900ms') }],
    [
      true,
      'a section of that name',
      {
        alice: (_zk, { within, enter }) => {
          within('1s', 'work');
          enter('work');
        },
      },
    ],
    [true, 'a delay by a fault', { alice: after('7s') }, '{ at: 2s, pause: zk1, for: 4s }'],
    [true, 'a crash of the client', { alice: after('1m') }, '{ at: 2s, crash: alice }'],
    [true, 'a fault phase that ends earlier', { alice: after('1m', '20s') }],
    [false, 'a late report', { alice: after('3001ms') }],
    [false, 'the report of another client', { alice: after('1m'), bob: after('1s') }],
    [false, 'no report after a fault', { alice: after('1m') }, '{ at: 2s, pause: zk1, for: 4s }'],
    [
      false,
      'a loop that sets it again',
      {
        alice: async (_zk, { within, sleep }) => {
          for (;;) {
            within('3s', 'locked');
            await sleep('1s');
          }
        },
      },
    ],
  ])('is kept (%s) with %s', async (isKept, _what, clients, faults) => {
    expect(brokenIn(await run(clients, faults))).toEqual(isKept ? [] : ['deadlines-met']);
  });
});

const NAME = 'deadlines-met';
const within =
  (withinMs = 100, client = ALICE, name = 'done'): Steps =>
  (t) =>
    t.emit(client, { type: 'expected', name, withinMs });
const done: Steps = (t) => t.emit(ALICE, { type: 'reported', name: 'done', value: 'null' });

describe('the clock of a deadline', () => {
  const moves: Steps = (t) => t.is(BOB, 'SyncConnected', { server: 3 });
  const NEW = { session: sessionId('0x99') };

  it.each<[string, boolean, Steps]>([
    ['a pause of a spare server', false, (t) => t.strike('pause', 3)],
    ['a pause of the server of a client', true, (t) => t.with(moves).strike('pause', 3)],
    ['a pause of the server of a crashed client', false, (t) => t.with(moves).crash(BOB).strike('pause', 3)],
    [
      'a pause of the server of a closed client',
      false,
      (t) => t.with(moves).is(BOB, 'Closed').strike('pause', 3),
    ],
    ['a pause of a leader without clients', true, (t) => t.lead(3, 2).strike('pause', 3)],
    ['pauses of a majority', true, (t) => t.strike('pause', 2).strike('pause', 3)],
    ['a pause after the crash of another server', true, (t) => t.crash(2).strike('pause', 3)],
    ['a pause of another client', true, (t) => t.strike('pause', BOB)],
    ['a pause that has ended', false, (t) => t.strike('pause', 3).strike('pause', BOB).heal('pause', BOB)],
    ['a fault that does not last', false, (t) => t.strike('expire', BOB)],
    ['a fault without a target', false, (t) => t.is(ALICE, 'Closed').strike('pause')],
    ['a slow link to a spare server', false, (t) => t.strike('link', 1, 3)],
    ['slow links to all followers', true, (t) => t.strike('link', 1, 2, 3)],
    ['a slow link of a client to a spare server', true, (t) => t.strike('link', 3, ALICE)],
    [
      'a pause of the server of one of two sessions',
      true,
      (t) => t.with(moves).is(BOB, 'SyncConnected', NEW).strike('pause', 3),
    ],
    ['a slow link of the client', true, (t) => t.strike('link', 1, ALICE)],
    [
      'any fault while a client looks for a server',
      true,
      (t) => t.is(BOB, 'Disconnected').is(APP, 'Closed').strike('pause', 3),
    ],
    [
      'any fault after it has found one',
      false,
      (t) => t.is(BOB, 'Disconnected').is(BOB, 'SyncConnected', NEW).strike('pause', 3),
    ],
    ['any fault while the client has no session', true, (t) => t.is(ALICE, 'Closed').strike('pause', 3)],
    ['a lost connection without a fault', false, (t) => t.is(ALICE, 'Disconnected')],
    ['a time in which no server serves', true, (t) => t.crash(1).crash(2).crash(3)],
  ])('stops during %s: %s', (_, stops, steps) => {
    expect(new CodeTrace().with(steps).with(within()).wait(500).settle().breaks(NAME)).toBe(!stops);
  });

  const refused = { type: 'connectFailed', address: '', reason: 'refused' } as const;

  it.each<[string, boolean, Steps, Steps?]>([
    ['the crash of the leader', true, (t) => t.crash(1)],
    ['the exit of the leader', true, (t) => t.emit(1, { type: 'exited', code: 1, reason: '' })],
    ['the crash of a spare server', false, (t) => t.strike('crash', 3).crash(3)],
    ['that crash, for a client without a session', true, (t) => t.is(ALICE, 'Closed').crash(3)],
    ['that crash, before a new session', true, (t) => t.crash(3).is(ALICE, 'SyncConnected', NEW)],
    ['that crash, before a reconnect', false, (t) => t.crash(3).is(ALICE, 'SyncConnected')],
    ['the crash of a server that did not serve', false, (t) => t.crash(1), (t) => t.crash(1)],
    ['the return of a quorum', true, (t) => t.serve(2), (t) => t.crash(2).crash(3)],
    ['the end of its service', true, (t) => t.emit(1, { type: 'stoppedServing', reason: '' })],
    ['the end of a fault that did not last', false, (t) => t.heal('clock', 3)],
    ['an expiry', true, (t) => t.strike('expire', BOB)],
    ['the end of a spare pause', false, (t) => t.heal('pause', 3), (t) => t.strike('pause', 3)],
    [
      'the end of a pause that a client has fled',
      true,
      (t) => t.heal('pause', 3),
      (t) => t.with(moves).strike('pause', 3).is(BOB, 'SyncConnected'),
    ],
    ['a refusal of a client during a fault', true, (t) => t.strike('refuse', 3).emit(BOB, refused)],
    ['a refusal of a server during a fault', false, (t) => t.strike('refuse', 3).emit(2, refused)],
    ['a reconnect during a fault', true, (t) => t.strike('refuse', 3).is(BOB, 'SyncConnected')],
  ])('starts again at %s: %s', (_, restarts, steps, before = () => undefined) => {
    const isMissed = (firstMs: number, thenMs: number): boolean =>
      new CodeTrace()
        .with(before)
        .with(within())
        .wait(firstMs)
        .with(steps)
        .wait(thenMs)
        .with(done)
        .breaks(NAME);
    expect([isMissed(60, 60), isMissed(60, 100), isMissed(100, 0)]).toEqual([!restarts, true, true]);
  });
});

describe('a deadline of 100 ms', () => {
  const OPEN = 'the deadline `done` of alice was still open';
  const again: Steps = (t) => t.with(done).with(within());
  const exits: Steps = (t) => t.emit(ALICE, { type: 'crashed', lost: 0, durableZxid: NO_TXNS, isExit: true });

  it.each<[string, string, Steps]>([
    [
      'is met just in time',
      'held: clients met 1 deadline; the slowest was `done` of alice, after 0.100 s',
      (t) => t.wait(99).with(done).with(done),
    ],
    ['is met 1 ms late', 'broken', (t) => t.wait(100).with(done)],
    ['is met twice', 'after 0.050 s', (t) => t.wait(49).with(again).with(done)],
    ['is met at once', 'as soon as it was set', (t) => t.atOnce().with(done)],
    [
      'is met after a fault',
      'with faults',
      (t) => t.strike('pause', 1).wait(500).heal('pause', 1).with(done),
    ],
    ['is met in time during a fault', 'held', (t) => t.strike('pause', 1).wait(98).with(done)],
    ['is met late during a fault', 'was met late', (t) => t.strike('pause', 1).wait(99).with(done)],
    ['is never met', 'neither met nor due', (t) => t.crash(ALICE).wait(500)],
    ['passes before a crash', 'broken', (t) => t.wait(100).crash(ALICE)],
    ['passes after the crash of another', 'broken', (t) => t.crash(BOB).wait(100)],
    [
      'is lengthened during a fault',
      'broken',
      (t) => t.strike('pause', 1).with(within(900)).heal('pause', 1).wait(200).with(done),
    ],
    [
      'is repeated during a fault',
      'met late',
      (t) => t.strike('pause', 1).wait(200).with(within()).with(done),
    ],
    [
      'is followed by a short one of another client',
      'still open after 0.000 s',
      (t) => t.with(done).with(within(0, BOB)).atOnce(),
    ],
    [
      'stands beside one that ends with the run',
      'ends after the run',
      (t) =>
        t
          .with(done)
          .with(within(RUN_MS - t.records.length - 1, BOB, 'work'))
          .enter(BOB),
    ],
    [
      'is shortened during a fault',
      'broken',
      (t) => t.strike('pause', 1).with(within(10)).heal('pause', 1).wait(20).with(done),
    ],
    ['is shortened', 'broken', (t) => t.with(within(10)).wait(20).with(done)],
    ['is postponed by a shorter one', 'broken', (t) => t.wait(80).with(within(90)).wait(30).with(done)],
    ['is open for the next round', 'held', (t) => t.with(again).wait(99)],
    ['is overdue during a fault', OPEN, (t) => t.with(again).strike('pause', 1).wait(99)],
    ['is followed by a longer one', OPEN, (t) => t.with(done).with(within(101))],
    ['is met by only one client', 'of bob was still open', (t) => t.with(done).with(within(100, BOB))],
    ['is followed by one that a crash ends', 'held', (t) => t.with(done).with(within(200)).crash(ALICE)],
    ['is followed by one that an exit ends', OPEN, (t) => t.with(done).with(within(200)).with(exits)],
    [
      'is followed by an exit after a fault',
      'held',
      (t) => t.with(done).with(within(200)).strike('expire', ALICE).with(exits),
    ],
    [
      'stands beside one that ends after the run',
      'ends after the run',
      (t) =>
        t
          .with(done)
          .with(within(RUN_MS - 10, BOB, 'work'))
          .enter(BOB),
    ],
    [
      'stands beside a slightly shorter one',
      'held',
      (t) =>
        t
          .with(done)
          .with(within(RUN_MS - 100, BOB, 'work'))
          .enter(BOB),
    ],
  ])('that %s gives: %s', (_, verdict, steps) => {
    expect(new CodeTrace().with(within()).with(steps).settle().verdictOf(NAME)).toContain(verdict);
  });
});

const ends =
  (client: Party): Steps =>
  (t) =>
    t.emit(client, { type: 'crashed', lost: 0, durableZxid: NO_TXNS, isExit: true });
const starts =
  (client: Party): Steps =>
  (t) =>
    t.emit(client, { type: 'started', incarnation: 2 });

describe('a deadline of 100 ms of a client that uses Bob as its database', () => {
  const uses: Steps = (t) => t.emit(ALICE, { type: 'streamOpened', to: BOB, port: 9092 });

  it.each<[string, string, Steps]>([
    ['has crashed', 'met late', (t) => t.with(uses).crash(BOB).wait(500)],
    ['has crashed, but was never used', 'broken', (t) => t.crash(BOB).wait(500)],
    [
      'is back for 100 ms',
      'with faults',
      (t) => t.with(uses).crash(BOB).wait(500).with(starts(BOB)).wait(99),
    ],
    ['is back for 101 ms', 'broken', (t) => t.with(uses).crash(BOB).wait(500).with(starts(BOB)).wait(100)],
    [
      'has crashed before its first use',
      'met late',
      (t) =>
        t.crash(BOB).emit(ALICE, { type: 'streamFailed', to: BOB, port: 9092, reason: 'refused' }).wait(500),
    ],
    ['crashes too late', 'broken', (t) => t.with(uses).wait(100).crash(BOB)],
    ['has ended by itself', 'broken', (t) => t.with(uses).with(ends(BOB)).wait(500)],
    ['was told to end', 'met late', (t) => t.with(uses).strike('crash', BOB).with(ends(BOB)).wait(500)],
    [
      'has ended with its session',
      'met late',
      (t) => t.with(uses).is(BOB, 'Expired').with(ends(BOB)).wait(500),
    ],
  ])('if that %s, gives: %s', (_, verdict, steps) => {
    expect(new CodeTrace().with(within()).with(steps).with(done).verdictOf(NAME)).toContain(verdict);
  });
});

describe('a deadline of 100 ms for somebody', () => {
  const by =
    (client: Party): Steps =>
    (t) =>
      t.emit(client, { type: 'expected', name: 'work', withinMs: 100, isShared: true });
  const set = by(ALICE);
  const OPEN = 'neither met nor due';

  it.each<[string, string, Steps]>([
    ['another client meets', '`work` for somebody, after 0.100 s', (t) => t.with(set).wait(99).enter(BOB)],
    ['another client meets late', 'broken', (t) => t.with(set).wait(100).enter(BOB)],
    ['another client sets again', 'broken', (t) => t.with(set).wait(60).with(by(BOB)).wait(60).enter(BOB)],
    [
      'stands beside an own one',
      'broken',
      (t) =>
        t
          .with(set)
          .with(within(100, ALICE, 'work'))
          .enter(BOB),
    ],
    ['finds another in the section', 'held', (t) => t.enter(BOB).with(set)],
    ['finds only its setter in the section', 'as soon as it was set', (t) => t.enter(ALICE).with(set)],
    ['finds another in another section', 'broken', (t) => t.enter(BOB, 0, 'rest').with(set)],
    ['comes after the section was left', 'broken', (t) => t.enter(BOB).leave(BOB).with(set)],
    ['comes after the holder has crashed', 'broken', (t) => t.with(by(BOB)).enter(BOB).crash(BOB).with(set)],
    ['outlives one of two setters', 'broken', (t) => t.with(set).with(by(BOB)).crash(ALICE)],
    ['outlives a setter that ends', 'broken', (t) => t.with(set).with(ends(ALICE))],
    ['a former holder could meet', 'broken', (t) => t.enter(BOB).leave(BOB).with(set).crash(ALICE)],
    ['loses all clients', OPEN, (t) => t.with(set).with(by(BOB)).crash(ALICE).crash(BOB)],
    ['loses the only worker', OPEN, (t) => t.with(set).crash(BOB)],
    [
      'that worker meets after its restart',
      'with faults',
      (t) => t.with(set).crash(BOB).wait(500).with(starts(BOB)).wait(99).enter(BOB),
    ],
    [
      'that worker misses after its restart',
      'broken',
      (t) => t.with(set).crash(BOB).wait(500).with(starts(BOB)).wait(100).enter(BOB),
    ],
    [
      'waits for a needless restart',
      'broken',
      (t) => t.with(set).with(by(BOB)).crash(BOB).wait(60).with(starts(BOB)).wait(60).enter(BOB),
    ],
    [
      'gets a second setter late',
      'with faults',
      (t) => t.with(set).crash(ALICE).wait(500).with(by(BOB)).wait(99).enter(BOB),
    ],
    ['meets a fault of a spare server', 'broken', (t) => t.with(set).strike('pause', 3)],
    [
      'meets that fault while another has no session',
      OPEN,
      (t) => t.is(BOB, 'Closed').with(set).strike('pause', 3),
    ],
  ])('that %s gives: %s', (_, verdict, steps) => {
    expect(new CodeTrace().with(steps).wait(500).settle().verdictOf(NAME)).toContain(verdict);
  });

  it.each([
    ['worker-2', [NAME]],
    ['other-2', []],
  ])('after the end of worker-1, with an idle %s, breaks %j', async (name, broken) => {
    const clients: Clients = {
      alice: (_zk, { somebodyWithin }) => somebodyWithin('3s', 'work'),
      'worker-1': () => Promise.reject(new Error('gone')),
      [name]: (_zk, { sleep }) => sleep('1m'),
    };
    expect(brokenIn(await run(clients))).toEqual([...broken, 'code-survives']);
  });
});

it('a deadline of a program that reports over HTTP is missed at the next packet', () => {
  const trace = new CodeTrace().with(within(100, APP - 2)).wait(100);
  expect(
    trace.emit(1, { type: 'delivered', from: APP, connection: 1, packet: { type: 'isro' } }).breaks(NAME),
  ).toBe(true);
});

it('the witness of a deadline that was met in time speaks of no faults', () => {
  expect(new CodeTrace().with(within()).wait(99).with(done).verdictOf(NAME)).toMatch(/0.100 s$/);
});

describe('alwaysWithin', () => {
  const asks =
    (limit: 'within' | 'alwaysWithin', timeout = '1h'): ClientFunction =>
    async (zk, context) => {
      await context.sleep('2s');
      context[limit]('1s', 'answered');
      await Promise.race([zk.exists('/', false), context.sleep(timeout)]);
      context.report('answered');
    };
  const works =
    (time: string): ClientFunction =>
    async (_zk, { alwaysWithin, sleep, report }) => {
      alwaysWithin('6s', 'done');
      await sleep(time);
      report('done');
    };
  const STALL = '{ at: 1900ms, pause: zk1, for: 3s }';
  const PAUSE = '{ at: 3s, pause: alice, for: 2s }';

  it.each<[boolean, string, ClientFunction, string]>([
    [true, 'a call that has a timeout', asks('alwaysWithin', '900ms'), STALL],
    [true, 'a call without a timeout, but only `within`', asks('within'), STALL],
    [false, 'a call without a timeout', asks('alwaysWithin'), STALL],
    [true, 'a delay as long as its own pause', works('7900ms'), PAUSE],
    [false, 'a delay that is longer than its own pause', works('8100ms'), PAUSE],
    [false, 'the pause of another client', works('7900ms'), PAUSE.replace('alice', 'bob')],
    [false, 'a pause after it was due', works('9s'), '{ at: 8s, pause: alice, for: 1m }'],
    [true, 'a crash', works('1m'), '{ at: 3s, crash: alice }'],
  ])('is kept (%s) with %s', async (isKept, _what, alice, fault) => {
    expect(brokenIn(await run({ alice }, fault))).toEqual(isKept ? [] : ['deadlines-met']);
  });

  it('shows the fault and the open request', async () => {
    const { promises } = await run({ alice: asks('alwaysWithin') }, STALL);
    const { story, evidence } = promises.find(({ kept }) => !kept) ?? {};
    expect(story?.steps.map(({ text }) => text).join()).toMatch(/zk1.*paused/);
    expect(evidence?.join()).toMatch(/alice has waited .* for the answer to exists/);
    expect(evidence?.[0]).toContain('also during faults');
  });
});
