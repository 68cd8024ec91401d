import { describe, expect, it } from 'vitest';
import type { EnsembleConfig } from '../../../../../protocol/config.ts';
import type { TxnBody } from '../../../../../protocol/database/txn.ts';
import { ErrorCode } from '../../../../../protocol/errors.ts';
import { NO_SESSION, sessionId, type SessionId } from '../../../../../protocol/ids.ts';
import { makeZxid, type Zxid } from '../../../../../protocol/zxid.ts';
import type { RunPlan } from '../../../../../sim/model/plan/plan.ts';
import { SESSION_HIJACKER } from '../../../../../sim/model/trace/party.ts';
import { ALICE, BOB, createTxn, errorTxn, TraceBuilder } from '../../../../support/sim/trace-builder.ts';
import { REAL_TRAITS, withTraits } from '../../../../support/sim/server-traits.ts';

const NAME = 'sessions-and-ephemerals';
const ALICE_SESSION = sessionId('0x1');
const BOB_SESSION = sessionId('0x2');

/**
 * Server 1 leads. Alice has the ephemerals /e1 and /e2, Bob has none. Sessions time out after 10 s, and a tick is 2
 * s.
 */
function setUp(config: Partial<EnsembleConfig> = {}, plan: Partial<RunPlan> = {}): TraceBuilder {
  // The library of Alice is not simulated, so she need not ping or notice silence.
  const trace = new TraceBuilder({ config, plan, clients: [{ external: true }, {}] }).lead(1, 1);
  connectAlice(trace, 1);
  trace.session(BOB, 2);
  commit(trace, ALICE_SESSION, createTxn('/e1', 1, true), 1);
  return commit(trace, ALICE_SESSION, createTxn('/e2', 2, true), 2);
}

/** Alice gets the session with this number, on the connection with the same number. */
function connectAlice(trace: TraceBuilder, connection: number): SessionId {
  const packet = {
    type: 'connectResponse',
    timeOut: 10_000,
    sessionId: sessionId(`0x${connection}`),
    passwd: 'a1',
  } as const;
  trace.emit(ALICE, { type: 'delivered', from: 1, connection, packet });
  return trace.session(ALICE, connection);
}

function commit(trace: TraceBuilder, session: SessionId, body: TxnBody, xid: number): TraceBuilder {
  trace.broadcast(body, { sessionId: session, cxid: xid });
  return trace;
}

const closeTxn = (...paths: string[]): TxnBody => ({ type: 'closeSession', paths });
const expired = (session: SessionId) =>
  ({ type: 'sessionExpired', sessionId: session, timeOut: 10_000 }) as const;
/** A request from Alice, as it is delivered to a server. */
const aliceAsks = {
  type: 'delivered',
  from: ALICE,
  connection: 1,
  packet: { type: 'request', xid: 9, body: { op: 'ping' } },
} as const;
const stopped = { type: 'stoppedServing', reason: '' } as const;

describe(`${NAME} in the committed log`, () => {
  it('is kept when a closeSession deletes all ephemerals of the session', () => {
    const trace = setUp();
    commit(trace, BOB_SESSION, { type: 'delete', path: '/e1' }, 1);
    commit(trace, ALICE_SESSION, closeTxn('/e2'), 3);
    commit(trace, ALICE_SESSION, errorTxn(ErrorCode.SESSIONEXPIRED), 4);
    commit(trace, ALICE_SESSION, closeTxn(), 0);
    expect(trace.broken).toEqual([]);
    expect(trace.checker(NAME).checked).toBeGreaterThan(7);
  });

  it('is broken when a closeSession does not delete an ephemeral', () => {
    const trace = commit(setUp(), ALICE_SESSION, closeTxn('/e1'), 0);
    expect(trace.broken).toEqual([NAME]);
    expect(trace.evidence(NAME)).toContain('but it does not delete /e2');
  });

  it('is broken when a close is answered while the session still has ephemerals', () => {
    const trace = setUp({ localSessionsEnabled: true });
    trace.ask(ALICE, ALICE_SESSION, { op: 'closeSession' }, makeZxid(1, 4));
    expect(trace.evidence(NAME)).toContain('session 0x1 (of alice), which still owned /e1, /e2');
  });

  it('is kept when a close is answered after its txn, and when a local session closes without one', () => {
    const trace = commit(setUp({ localSessionsEnabled: true }), ALICE_SESSION, closeTxn('/e1', '/e2'), 3);
    trace.ask(ALICE, ALICE_SESSION, { op: 'closeSession' }, makeZxid(1, 5));
    trace.ask(BOB, sessionId('0x9'), { op: 'closeSession' }, makeZxid(1, 5));
    expect(trace.broken).not.toContain(NAME);
  });

  it('is broken when a closeSession deletes another node', () => {
    const trace = setUp();
    commit(trace, BOB_SESSION, createTxn('/p', 3), 1);
    commit(trace, ALICE_SESSION, closeTxn('/e1', '/e2', '/p'), 0);
    expect(trace.broken).toEqual([NAME]);
    expect(trace.evidence(NAME)).toContain('it deletes /p, which is not an ephemeral of the session');
  });

  it('is broken, but loses no data, when a closeSession names a node that is gone', () => {
    const trace = setUp();
    commit(trace, ALICE_SESSION, closeTxn('/e1', '/e2', '/gone'), 0);
    expect(trace.evidence(NAME)).toContain('it deletes /gone, which no longer exists');
  });

  it('is broken when a closed session creates an ephemeral', () => {
    const trace = commit(setUp(), BOB_SESSION, closeTxn(), 0);
    commit(trace, BOB_SESSION, createTxn('/late', 3, true), 1);
    expect(trace.broken).toEqual([NAME]);
    expect(trace.evidence(NAME)).toMatch(
      /^0x100000006 \(create \/late of session 0x2 \(of bob\)\) was committed .*\nbut session 0x2 \(of bob\) had been closed by 0x100000005/,
    );
  });

  it('is broken when a session that was never created changes something', () => {
    const trace = commit(setUp(), sessionId('0x9'), createTxn('/x', 3), 1);
    expect(trace.evidence(NAME)).toContain('session 0x9 had never been created');
  });

  it('is broken when a request from an old connection takes effect after one from the new connection', () => {
    const trace = commit(setUp(), BOB_SESSION, createTxn('/new', 3), 8);
    commit(trace, BOB_SESSION, createTxn('/old', 4), 7);
    expect(trace.broken).toEqual([NAME]);
    expect(trace.evidence(NAME)).toContain(
      'it is request 7 of the session, and request 8 took effect before it',
    );
  });

  it('is kept when that request is refused, and when the xids start again at 1', () => {
    const trace = commit(setUp(), BOB_SESSION, createTxn('/new', 3), 2 ** 31 - 1);
    commit(trace, BOB_SESSION, errorTxn(ErrorCode.SESSIONMOVED), 7);
    expect(commit(trace, BOB_SESSION, createTxn('/next', 4), 1).broken).toEqual([]);
  });

  it('is broken when a sequence number is used twice', () => {
    const trace = commit(setUp(), BOB_SESSION, createTxn('/n-0000000002', 3), 1);
    commit(trace, BOB_SESSION, createTxn('/m-0000000002', 3), 2);
    expect(trace.broken).toEqual([NAME]);
    expect(trace.evidence(NAME)).toContain(
      'it counts as create 3 under / and the previous one counted as create 3',
    );
  });

  it('is kept when the sequence numbers under a node start again after it was deleted and created again', () => {
    const trace = commit(setUp(), BOB_SESSION, createTxn('/q', 3), 1);
    commit(trace, BOB_SESSION, createTxn('/q/1', 1), 2);
    commit(trace, BOB_SESSION, { type: 'delete', path: '/q/1' }, 3);
    commit(trace, BOB_SESSION, { type: 'delete', path: '/q' }, 4);
    commit(trace, BOB_SESSION, { type: 'multi', txns: [createTxn('/q', 4), createTxn('/q/1', 1)] }, 5);
    expect(trace.broken).toEqual([]);
  });

  it('is broken when an operation of a closed session succeeds', () => {
    const trace = commit(setUp(), BOB_SESSION, closeTxn(), 0);
    trace.ask(BOB, BOB_SESSION, { op: 'sync', path: '/' }, makeZxid(1, 5));
    expect(trace.broken).toEqual([NAME]);
  });
});

describe(`${NAME} on the leader`, () => {
  it('is kept when a session expires after it was silent for its timeout', () => {
    const trace = setUp().emit(1, aliceAsks);
    expect(trace.wait(11_500).emit(1, expired(ALICE_SESSION)).broken).toEqual([]);
  });

  const touched = [{ sessionId: ALICE_SESSION, timeOut: 10_000 }];
  it.each([
    ['a request', ALICE, aliceAsks.packet],
    ['a PING from a learner', 2, { type: 'PING', zxid: makeZxid(1, 0), touched }],
    ['a REVALIDATE', 2, { type: 'REVALIDATE', sessionId: ALICE_SESSION, timeOut: 10_000 }],
  ] as const)('is broken when a session expires too soon after %s', (_, from, packet) => {
    const trace = setUp().wait(6000).emit(1, { type: 'delivered', from, connection: 1, packet });
    trace.wait(5000).emit(1, expired(ALICE_SESSION));
    expect(trace.broken).toEqual([NAME]);
    expect(trace.evidence(NAME)).toMatch(
      /^server 1 .* expired session 0x1 \(of alice\) \(timeout 10000 ms\) at .*\nbut that timeout was last reset at 6\.\d{3} s/,
    );
  });

  it.each([
    ['is kept', 'its own connection', 1, []],
    ['is broken', 'the connection of her next session', 3, [NAME]],
  ])('%s when a session that Alice has left lives on after a request on %s', (_, _on, connection, broken) => {
    const trace = setUp().state(ALICE, 'Closed', ALICE_SESSION);
    connectAlice(trace, 3);
    trace.wait(8000).emit(1, { ...aliceAsks, connection });
    expect(trace.wait(11_000).emit(1, expired(ALICE_SESSION)).broken).toEqual(broken);
  });

  it('is kept when a session expires right after a request has arrived', () => {
    const trace = setUp().wait(12_000).emit(1, aliceAsks);
    expect(trace.emit(1, expired(ALICE_SESSION)).broken).toEqual([]);
  });

  it.each([
    ['is kept', 'before its creation was answered', true, []],
    ['is broken', 'before the connection of an old session', false, [NAME]],
  ])('%s when the timeout of a session began %s', (_, _when, isNew, broken) => {
    const trace = setUp().wait(6000);
    trace.emit(1, { type: 'sessionAttached', sessionId: ALICE_SESSION, timeOut: 10_000, isNew });
    expect(trace.wait(5000).emit(1, expired(ALICE_SESSION)).broken).toEqual(broken);
  });

  it('is kept when requests reached only another server, or were only forwarded to the leader', () => {
    const trace = setUp().wait(6000).emit(2, aliceAsks);
    const body = { op: 'closeSession' } as const;
    const packet = { type: 'REQUEST', sessionId: ALICE_SESSION, cxid: 3, body, authInfo: [] } as const;
    trace.emit(1, { type: 'delivered', from: 2, connection: 1, packet });
    expect(trace.wait(5000).emit(1, expired(ALICE_SESSION)).broken).toEqual([]);
  });

  it('is kept when a session expires because the leader does not read what its client sends', () => {
    const throttled = { type: 'throttled', sessionId: ALICE_SESSION } as const;
    const trace = setUp().emit(1, { ...throttled, isThrottled: true });
    trace.wait(6000).emit(1, aliceAsks).wait(5000);
    expect(trace.emit(1, expired(ALICE_SESSION)).broken).toEqual([]);
  });

  it('is broken when a session expires too soon after the leader has read a request again', () => {
    const throttled = { type: 'throttled', sessionId: ALICE_SESSION } as const;
    const trace = setUp().emit(1, { ...throttled, isThrottled: true });
    trace
      .emit(1, { ...throttled, isThrottled: false })
      .wait(6000)
      .emit(1, aliceAsks)
      .wait(5000);
    expect(trace.emit(1, expired(ALICE_SESSION)).broken).toEqual([NAME]);
  });

  it('is broken when a new leader expires a session before its full timeout has passed', () => {
    const trace = setUp().wait(9000).crash(1, makeZxid(1, 4));
    trace.lead(2, 2, { acks: [2, 3] }).wait(3000);
    expect(trace.emit(2, expired(ALICE_SESSION)).broken).toEqual([NAME]);
  });

  it('is kept when a session expires in spite of a ping, because its closeSession is proposed already', () => {
    const trace = setUp();
    const txn = {
      zxid: makeZxid(1, 5),
      sessionId: ALICE_SESSION,
      cxid: 3,
      time: 0,
      body: closeTxn('/e1', '/e2'),
    };
    trace.emit(1, { type: 'proposed', epoch: 1, txn }).wait(5000).emit(1, aliceAsks).wait(5100);
    expect(trace.emit(1, expired(ALICE_SESSION)).broken).toEqual([]);
  });

  it('is broken when a silent session has not expired a tick after its timeout', () => {
    const trace = setUp().wait(12_100).emit(1, stopped);
    expect(trace.broken).toEqual([NAME]);
    expect(trace.evidence(NAME)).toMatch(/^session 0x1 \(of alice\) \(timeout 10000 ms\) had not expired/);
    expect(setUp().wait(11_900).emit(1, stopped).broken).toEqual([]);
  });

  it('is kept when a local session expires whose beginning the trace does not show', () => {
    const trace = new TraceBuilder({ config: { localSessionsEnabled: true } }).lead(1, 1).wait(20_000);
    expect(trace.emit(1, expired(sessionId('0x9'))).broken).toEqual([]);
  });

  it('is broken when a local session whose beginning the trace shows expires late', () => {
    const trace = new TraceBuilder({ config: { localSessionsEnabled: true } }).lead(1, 1);
    trace.emit(1, { type: 'sessionStep', sessionId: sessionId('0x9'), step: 'createdLocally' }).wait(20_000);
    expect(trace.emit(1, expired(sessionId('0x9'))).broken).toEqual([NAME]);
  });

  it('is broken when a silent session has not expired at the end of the run', () => {
    expect(setUp().wait(20_000).end().broken).toEqual([NAME]);
  });

  it('is kept when a silent session has not expired because the leader was paused', () => {
    const trace = setUp().emit(1, { type: 'paused' }).wait(20_000).emit(1, { type: 'resumed' });
    expect(trace.wait(5000).end().broken).toEqual([]);
  });
});

describe(`${NAME} on a real leader that throttles requests`, () => {
  const packet = { type: 'reply', xid: 9, zxid: makeZxid(1, 4), err: ErrorCode.OK } as const;
  const answer = { type: 'delivered', from: 1, connection: 1, packet } as const;
  const asked = (): TraceBuilder => {
    const trace = setUp({}, withTraits({ ...REAL_TRAITS, throttlesRequests: true }));
    return commit(trace, BOB_SESSION, closeTxn(), 1).emit(1, aliceAsks).wait(20_000);
  };

  it('is kept while a request of a silent session waits', () => {
    expect(asked().emit(1, stopped).evidence(NAME)).toBe('');
  });

  it('is broken when the session has not expired a tick after the timeout that the answer began', () => {
    const after = (ms: number): string =>
      asked().emit(ALICE, answer).wait(ms).emit(1, stopped).evidence(NAME);
    expect([after(11_900), after(13_000)]).toEqual(['', expect.stringContaining('had not expired')]);
  });
});

describe(`${NAME} on a leader whose clock is wrong`, () => {
  const clockRate = (elapsedRate: number) =>
    ({ type: 'clockChanged', elapsedMs: 0, wallMs: 0, elapsedRate, wallRate: elapsedRate }) as const;

  it('is kept when a fast clock expires a session early', () => {
    const trace = setUp().emit(1, clockRate(1.1)).emit(1, aliceAsks);
    expect(trace.wait(9100).emit(1, expired(ALICE_SESSION)).broken).toEqual([]);
  });

  it('is broken when a session expires before its timeout has passed on a fast clock', () => {
    const trace = setUp().emit(1, clockRate(1.1)).emit(1, aliceAsks);
    trace.wait(9000).emit(1, expired(ALICE_SESSION));
    expect(trace.broken).toEqual([NAME]);
    expect(trace.evidence(NAME)).toMatch(/by the leader's own clock, which showed 9\.9\d\d s/);
  });

  it('is broken when a session expires before its timeout has passed on a slow clock', () => {
    const trace = setUp().emit(1, clockRate(0.9)).emit(1, aliceAsks);
    expect(trace.wait(10_500).emit(1, expired(ALICE_SESSION)).broken).toEqual([NAME]);
  });

  it('is broken when a session expires early and only the clock of another server is fast', () => {
    const trace = setUp().emit(2, clockRate(2)).emit(1, aliceAsks);
    expect(trace.wait(6000).emit(1, expired(ALICE_SESSION)).broken).toEqual([NAME]);
  });

  it("does not count the time during which the leader's clock stood still", () => {
    const stoodStill = (): TraceBuilder =>
      setUp().emit(1, aliceAsks).emit(1, clockRate(0)).wait(60_000).emit(1, clockRate(1));
    expect(stoodStill().emit(1, stopped).broken).toEqual([]);
    expect(stoodStill().wait(5000).emit(1, expired(ALICE_SESSION)).broken).toEqual([NAME]);
  });

  it('is broken when a silent session has not expired long after its timeout on a fast clock', () => {
    const trace = setUp().emit(1, clockRate(2)).emit(1, aliceAsks).wait(8000);
    expect(trace.emit(1, stopped).broken).toEqual([NAME]);
  });
});

describe(`${NAME} on clients`, () => {
  const reply = { type: 'reply', xid: 1, zxid: makeZxid(1, 1), err: 0 } as const;
  const bobHears = { type: 'delivered', from: 1, connection: 1, packet: reply } as const;

  it('is kept when a session expires although a request arrives from the restarted client', () => {
    const trace = setUp()
      .start(ALICE)
      .wait(6000)
      .emit(1, { ...aliceAsks, connection: 2 });
    expect(trace.wait(5000).emit(1, expired(ALICE_SESSION)).broken).toEqual([]);
  });

  it('is kept when a session expires although a request arrives from the last session of its client', () => {
    const trace = setUp().state(ALICE, 'Closed', ALICE_SESSION);
    const next = connectAlice(trace, 3);
    trace.wait(6000).emit(1, aliceAsks);
    expect(trace.wait(5000).emit(1, expired(next)).broken).toEqual([]);
  });

  it('is kept when a client is told that its session has expired and the session is closed or being closed', () => {
    const closed = commit(setUp(), BOB_SESSION, closeTxn(), 0);
    expect(closed.state(BOB, 'Expired', BOB_SESSION).broken).toEqual([]);
    const closing = setUp().wait(11_000).emit(1, expired(BOB_SESSION));
    expect(closing.state(BOB, 'Expired', BOB_SESSION).broken).toEqual([]);
  });

  it('is kept when a client gives up its session after four thirds of the timeout without a reply', () => {
    const trace = setUp().emit(BOB, bobHears).wait(13_334);
    expect(trace.state(BOB, 'Expired', BOB_SESSION).broken).toEqual([]);
  });

  it('is broken when a client is told that its session has expired and the session is alive', () => {
    const trace = setUp().emit(BOB, bobHears).wait(500).state(BOB, 'Expired', BOB_SESSION);
    expect(trace.broken).toEqual([NAME]);
    expect(trace.evidence(NAME)).toContain('but no leader had started to close it');
  });

  it('is kept when a client is told so by a deposed leader', () => {
    const trace = setUp().lead(2, 2, { acks: [2, 3] });
    expect(trace.emit(BOB, bobHears).state(BOB, 'Expired', BOB_SESSION).broken).toEqual([]);
  });

  it.each([
    ['kept if a deposed leader', 1, []],
    ['broken if the newest leader', 2, [NAME]],
  ])('is %s says so to a learner after it has stopped serving', (_, leader, broken) => {
    const trace = setUp().lead(2, 2, { acks: [2, 3] });
    trace.emit(1, stopped).emit(2, stopped).wait(20);
    const session = { sessionId: BOB_SESSION, timeOut: 10_000 };
    const request = { type: 'connectRequest', ...session, lastZxidSeen: makeZxid(1, 0), passwd: '' } as const;
    trace.emit(3, { type: 'delivered', from: BOB, connection: 3, packet: request });
    const packet = { type: 'REVALIDATE', ...session, valid: false } as const;
    trace.emit(3, { type: 'delivered', from: leader, connection: 2, packet });
    expect(trace.emit(BOB, bobHears).state(BOB, 'Expired', BOB_SESSION).broken).toEqual(broken);
  });

  it.each([
    ['is kept if a read-only server did not know the session', true, 'expired', []],
    ['is broken if it did not, but there are no local sessions', false, 'expired', [NAME]],
    ['is broken if it only refused the connection', true, 'behind the client', [NAME]],
  ])('when a client is told so, it %s', (_, localSessionsEnabled, reason, broken) => {
    const trace = setUp({ localSessionsEnabled, readOnlyModeEnabled: true }).emit(BOB, bobHears);
    trace.emit(3, stopped).emit(3, { type: 'sessionRefused', sessionId: BOB_SESSION, reason });
    expect(trace.state(BOB, 'Expired', BOB_SESSION).broken).toEqual(broken);
  });
});

describe(`${NAME} with passwords`, () => {
  const connectRequest = (passwd: string) =>
    ({
      type: 'connectRequest',
      lastZxidSeen: makeZxid(1, 0),
      timeOut: 10_000,
      sessionId: ALICE_SESSION,
      passwd,
    }) as const;
  const ACCEPTED = {
    type: 'connectResponse',
    timeOut: 10_000,
    sessionId: ALICE_SESSION,
    passwd: 'a1',
  } as const;
  const REFUSED = { type: 'connectResponse', timeOut: 0, sessionId: NO_SESSION, passwd: '00' } as const;

  /** Server 1 has told Alice her password, a1. Then a hijacker asks server 2 for her session. */
  const hijack = (passwd: string): TraceBuilder =>
    setUp()
      .emit(ALICE, { type: 'delivered', from: 1, connection: 1, packet: ACCEPTED })
      .emit(2, { type: 'delivered', from: SESSION_HIJACKER, connection: 1, packet: connectRequest(passwd) });

  it('is kept when a server accepts the right password', () => {
    const trace = hijack('a1').emit(SESSION_HIJACKER, {
      type: 'delivered',
      from: 2,
      connection: 1,
      packet: ACCEPTED,
    });
    expect(trace.broken).toEqual([]);
  });

  it.each<[string, (trace: TraceBuilder) => unknown, Zxid]>([
    ['the client had seen 0x100000063', () => undefined, makeZxid(1, 99)],
    [
      'its leader had proposed to close',
      (trace) => trace.propose({ type: 'closeSession', paths: [] }, { sessionId: ALICE_SESSION }),
      makeZxid(1, 0),
    ],
  ])('is broken when a server accepts a client although %s', (why, before, lastZxidSeen) => {
    const trace = setUp().emit(ALICE, { type: 'delivered', from: 1, connection: 1, packet: ACCEPTED });
    before(trace);
    trace.emit(2, {
      type: 'delivered',
      from: ALICE,
      connection: 1,
      packet: { ...connectRequest('a1'), lastZxidSeen },
    });
    expect(
      trace.emit(ALICE, { type: 'delivered', from: 2, connection: 1, packet: ACCEPTED }).evidence(NAME),
    ).toContain(why);
  });

  it('is kept when a server refuses a wrong password', () => {
    const trace = hijack('b2').emit(SESSION_HIJACKER, {
      type: 'delivered',
      from: 2,
      connection: 1,
      packet: REFUSED,
    });
    expect(trace.broken).toEqual([]);
  });

  it('is broken when a server accepts a wrong password', () => {
    const trace = hijack('b2').emit(SESSION_HIJACKER, {
      type: 'delivered',
      from: 2,
      connection: 1,
      packet: ACCEPTED,
    });
    expect(trace.broken).toEqual([NAME]);
    expect(trace.evidence(NAME)).toContain(
      'asked server 2 (server2) for session 0x1 (of alice) with a wrong password',
    );
  });

  it("compares a server's answer with the password that was sent on the same connection", () => {
    const trace = hijack('b2')
      .emit(2, { type: 'delivered', from: SESSION_HIJACKER, connection: 2, packet: connectRequest('a1') })
      .emit(SESSION_HIJACKER, { type: 'delivered', from: 2, connection: 2, packet: ACCEPTED });
    expect(trace.broken).toEqual([]);
    trace.emit(SESSION_HIJACKER, { type: 'delivered', from: 2, connection: 1, packet: ACCEPTED });
    expect(trace.evidence(NAME)).toContain('with a wrong password');
  });
});
