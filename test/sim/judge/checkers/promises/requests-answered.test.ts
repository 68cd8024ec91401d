import { describe, expect, it } from 'vitest';
import type { KeeperState } from '../../../../../protocol/client-events.ts';
import { PING_XID, SET_WATCHES_XID, type RequestBody } from '../../../../../protocol/client-packets.ts';
import { ErrorCode } from '../../../../../protocol/errors.ts';
import { NO_SESSION, type SessionId } from '../../../../../protocol/ids.ts';
import { makeZxid, NO_TXNS } from '../../../../../protocol/zxid.ts';
import type { ClientPlan } from '../../../../../sim/model/plan/client-plan.ts';
import { clientParty } from '../../../../../sim/model/trace/party.ts';
import { ALICE, getDataRequest, TraceBuilder, type Reply } from '../../../../support/sim/trace-builder.ts';

const NAME = 'requests-answered';
const LAST_XID = 2 ** 31 - 2;
const ZXID = makeZxid(1, 1);
const SERVER = 1;
const SYNC = { op: 'sync', path: '/a' } as const;
const READ = getDataRequest('/a');
const MOVED = { err: ErrorCode.SESSIONMOVED };
const { CONNECTIONLOSS, SESSIONEXPIRED } = ErrorCode;

/** Alice's connection to server 1. Each method adds one event. */
class Connection {
  readonly trace: TraceBuilder;
  readonly session: SessionId;

  constructor(plan: Partial<ClientPlan> = {}, release?: string) {
    this.trace = new TraceBuilder({ clients: [{ afterExpiry: 'stop', ...plan }], plan: { release } }).lead(
      SERVER,
      1,
    );
    this.session = this.trace.session(ALICE, 1);
  }

  /** Alice's application invokes an operation. Returns its number. */
  invoke(body: RequestBody = SYNC): number {
    return this.trace.invoke(ALICE, body);
  }

  /** A request reaches the server. */
  request(xid: number, body: RequestBody = SYNC): this {
    this.trace.emit(SERVER, {
      type: 'delivered',
      from: ALICE,
      connection: 1,
      packet: { type: 'request', xid, body },
    });
    return this;
  }

  ping(): this {
    return this.request(PING_XID, { op: 'ping' });
  }

  /** A reply reaches Alice's client library. */
  reply(xid: number, err = 0): this {
    const packet = { type: 'reply', xid, zxid: ZXID, err } as const;
    this.trace.emit(ALICE, { type: 'delivered', from: SERVER, connection: 1, packet });
    return this;
  }

  pingReply(): this {
    return this.reply(PING_XID);
  }

  /** Alice's application gets the answer to an operation. */
  answer(op: number, reply: Reply = {}): this {
    this.trace.answer(ALICE, op, this.session, ZXID, reply);
    return this;
  }

  /** Alice's application gets an error because the client library has given up the operation. */
  lose(op: number, reply: Reply = {}): this {
    this.trace.answer(ALICE, op, this.session, NO_TXNS, { err: CONNECTIONLOSS, ...reply });
    return this;
  }

  state(state: KeeperState): this {
    this.trace.state(ALICE, state, this.session);
    return this;
  }

  /** Alice gets a session on another connection. The requests of the other methods then belong to her old one. */
  connectAnew(): this {
    const packet = { type: 'connectResponse', timeOut: 10_000, sessionId: this.session, passwd: '' } as const;
    this.trace.emit(ALICE, { type: 'delivered', from: SERVER, connection: 2, packet });
    return this.state('SyncConnected');
  }

  reconnect(): this {
    return this.state('Disconnected').state('SyncConnected');
  }

  /** Ends the run. Returns the evidence of the first contradiction; empty if the promise is kept. */
  end(): string {
    return this.trace.end().evidence(NAME);
  }
}

describe(`${NAME} is kept`, () => {
  it('when all requests and pings are answered in order', () => {
    const alice = new Connection();
    const [first, second] = [alice.invoke(), alice.invoke()];
    alice.ping().request(1).request(2).ping();
    alice.pingReply().reply(1).answer(first).reply(2).answer(second).pingReply();
    expect(alice.end()).toBe('');
    expect(alice.trace.broken).toEqual([]);
    expect(alice.trace.checker(NAME).checked).toBeGreaterThan(5);
  });

  it.each([
    [ErrorCode.UNIMPLEMENTED, true],
    [ErrorCode.NONODE, false],
  ])('when the error %i overtakes the reply to an earlier request: %s', (err, isKept) => {
    const alice = new Connection();
    for (const op of [alice.invoke(), alice.invoke()]) alice.request(op);
    alice.reply(2, err);
    expect(alice.trace.broken.includes(NAME)).toBe(!isKept);
  });

  it('when the xids start again at 1 before the last one is answered', () => {
    const alice = new Connection({ reads: 'synced', firstXid: LAST_XID });
    const op = alice.invoke();
    // The client library sends a sync of its own, then the read.
    alice.request(LAST_XID).request(1, READ).reply(LAST_XID).reply(1).answer(op, { xid: 1 });
    expect(alice.end()).toBe('');
    expect(alice.trace.broken).toEqual([]);
  });

  it('while only pings are answered that were sent before the request', () => {
    const alice = new Connection();
    const op = alice.invoke();
    alice.ping().ping().request(1).pingReply().pingReply().trace.wait(100_000);
    expect(alice.trace.evidence(NAME)).toBe('');
    alice.reply(1).answer(op);
    expect(alice.end()).toBe('');
  });

  it('when requests of the previous connection arrive late and are not answered', () => {
    const alice = new Connection();
    const [first, second] = [alice.invoke(), alice.invoke()];
    alice.request(1).lose(first).lose(second).reconnect().request(2);
    const third = alice.invoke();
    alice.request(3).ping().reply(3).answer(third).pingReply();
    expect(alice.end()).toBe('');
  });

  it('when a request with the last xid is answered before a request with xid 1', () => {
    const alice = new Connection();
    const [first, second] = [alice.invoke(), alice.invoke()];
    alice.request(LAST_XID).request(1).reply(LAST_XID).answer(first, { xid: LAST_XID });
    alice.reply(1).answer(second, { xid: 1 });
    expect(alice.end()).toBe('');
  });

  it('when setWatches is answered while a request with a high xid is outstanding', () => {
    const alice = new Connection();
    const op = alice.invoke();
    const paths = { dataWatches: [], existWatches: [], childWatches: [] };
    alice.request(SET_WATCHES_XID, { op: 'setWatches', relativeZxid: ZXID, ...paths }).request(LAST_XID);
    alice.reply(SET_WATCHES_XID).reply(LAST_XID).answer(op, { xid: LAST_XID });
    expect(alice.end()).toBe('');
  });

  it('when the application hears nothing of the sync that its client library sends before a read', () => {
    const alice = new Connection({ reads: 'synced' });
    const op = alice.invoke(READ);
    alice.request(1).request(2, READ).ping().reply(1).reply(2);
    alice.answer(op, { xid: 2, err: ErrorCode.NONODE }).pingReply();
    expect(alice.end()).toBe('');
  });

  it('when a restarted client gets replies to requests of its old process', () => {
    const alice = new Connection();
    alice.invoke();
    alice.trace.crash(ALICE);
    alice.connectAnew().request(7).ping().pingReply().reply(1);
    expect(alice.end()).toBe('');
  });

  it('when a client crashes while it waits for an answer, and the session of its next process expires', () => {
    const alice = new Connection();
    alice.invoke();
    alice.trace.crash(ALICE);
    alice.state('SyncConnected').state('Expired');
    expect(alice.end()).toBe('');
  });

  it('when the server closes the connection after SESSIONMOVED', () => {
    const alice = new Connection({}, 'ZOOKEEPER-710');
    const op = alice.invoke();
    alice.request(1).reply(1).answer(op, MOVED).reconnect().ping().pingReply();
    expect(alice.end()).toBe('');
  });

  it.each(['Closed', 'Expired', 'AuthFailed'] as const)(
    'when the xids start again in the next session, after the last one was %s during a disconnection',
    (state) => {
      const alice = new Connection();
      const first = alice.invoke();
      alice.request(1).reply(1).answer(first).state('Disconnected').state(state).state('SyncConnected');
      const second = alice.invoke();
      alice.request(1).reply(1).answer(second, { xid: 1 });
      expect(alice.end()).toBe('');
    },
  );

  it.each([{}, { external: true }] as const)(
    'when requests of the last session arrive late in the next one: %j',
    (plan) => {
      const alice = new Connection(plan);
      const [first, second] = [alice.invoke(), alice.invoke()];
      alice.state('Closed').lose(first).lose(second).connectAnew().request(1).request(2);
      const third = alice.invoke();
      expect(alice.request(3).reply(3).answer(third).end()).toBe('');
    },
  );

  it('when the run ends while a client waits for an answer in its next session', () => {
    const alice = new Connection();
    alice.state('Closed').state('SyncConnected').invoke();
    expect(alice.end()).toBe('');
  });

  it('when the probe of the settling phase continues after its session has expired', () => {
    const { trace } = new Connection();
    const probe = clientParty(1);
    trace.state(probe, 'Expired', NO_SESSION).invoke(probe, SYNC);
    expect(trace.end().evidence(NAME)).toBe('');
  });
});

describe(`${NAME} is broken`, () => {
  it('when a ping is answered that was sent after an unanswered request', () => {
    const alice = new Connection();
    alice.invoke();
    alice.ping().request(1).ping().pingReply();
    expect(alice.trace.evidence(NAME)).toBe('');
    alice.pingReply();
    expect(alice.trace.broken).toEqual([NAME]);
    expect(alice.end()).toMatch(
      /^request 1 \(sync \/a\) of client alice reached server 1 .*\nbut it had not completed when the client got a reply with the xid of a ping/,
    );
  });

  it('when the reply to a request has the xid of a ping, so that the client ignores it', () => {
    const alice = new Connection();
    alice.invoke();
    expect(alice.request(PING_XID).reply(PING_XID).end()).toContain('request -2 (sync /a)');
  });

  it('when a later request with a negative xid is answered first, which is not called a ping', () => {
    const alice = new Connection();
    alice.invoke();
    expect(alice.request(-4).request(-3).reply(-4).reply(-3).end()).toContain(
      'the reply to the later request -3',
    );
  });

  it('when a later request is answered first', () => {
    const alice = new Connection();
    const [first, second] = [alice.invoke(), alice.invoke()];
    alice.request(1).request(2).reply(2).lose(first).lose(second).state('Disconnected');
    expect(alice.end()).toContain('the reply to the later request 2');
    expect(alice.trace.broken).toEqual([NAME]);
  });

  it('when a request is answered twice', () => {
    const alice = new Connection();
    const op = alice.invoke();
    alice.request(1).reply(1).answer(op).reply(1);
    expect(alice.end()).toContain('got a reply to its request 1');
  });

  it('when an application gets two answers to one operation', () => {
    const alice = new Connection();
    const op = alice.invoke();
    expect(alice.answer(op).answer(op).end()).toContain('operation 1 of client alice was answered OK');
  });

  it('when an application gets the answer to a later operation first', () => {
    const alice = new Connection();
    const [first, second] = [alice.invoke(), alice.invoke()];
    expect(alice.answer(second).answer(first).end()).toContain(
      'but the later operation 2 had already been answered',
    );
  });

  it.each([['Expired'], ['Closed']] as const)(
    'when an operation has no answer after the session is %s',
    (state) => {
      const alice = new Connection();
      const [first] = [alice.invoke(), alice.invoke()];
      alice.state(state).lose(first, { err: SESSIONEXPIRED });
      expect(alice.end()).toContain('but the number of operations that were never answered is 1');
    },
  );

  it('when an operation has no answer after its session has ended, although the client has opened another one', () => {
    const alice = new Connection();
    alice.invoke();
    alice.state('Expired').state('SyncConnected');
    expect(alice.end()).toContain('but the number of operations that were never answered is 1');
  });

  it('when a reply is missing in a later session of an own library whose xids begin again', () => {
    const alice = new Connection({ external: true });
    const op = alice.invoke();
    alice.request(1).reply(1).answer(op).state('Closed').state('SyncConnected');
    expect(alice.request(1).request(2).reply(2).end()).toContain('the reply to the later request 2');
  });

  it('when a reply is missing in a later session of a client whose xids go on', () => {
    const alice = new Connection({ external: true });
    alice.state('Closed').state('SyncConnected');
    const [first, second] = [alice.invoke(), alice.invoke()];
    alice.request(1).request(2).reply(2).lose(first).lose(second);
    expect(alice.end()).toContain('the reply to the later request 2');
  });

  it.each([
    ['a request', MOVED],
    ['an operation of a multi', { body: { results: [{ type: 'error', err: ErrorCode.SESSIONMOVED }] } }],
  ] as const)('when %s is answered SESSIONMOVED and the connection stays open', (_, reply) => {
    const alice = new Connection({}, 'ZOOKEEPER-710');
    const [first, second] = [alice.invoke(), alice.invoke()];
    alice.request(1).reply(1).answer(first, reply);
    expect(alice.trace.evidence(NAME)).toBe('');
    alice.request(2).reply(2).answer(second, reply);
    expect(alice.end()).toMatch(
      /^client alice's operation 1 \(sync \/a\) was answered SESSIONMOVED .*\nbut the server did not close the connection/,
    );
  });
});

describe(`${NAME} with operations that fail in the client library`, () => {
  const UNSENT = { sent: false, xid: 0 };

  it('is broken when one that was never sent fails before an earlier one', () => {
    const alice = new Connection();
    const [first, second] = [alice.invoke(), alice.invoke()];
    expect(alice.lose(second, UNSENT).lose(first).end()).toContain(
      'the later operation 2 had already been answered',
    );
  });

  it('is kept when a client that is being closed refuses one at once', () => {
    const { trace, session } = new Connection();
    const close = trace.invoke(ALICE, { op: 'closeSession' });
    const refused = trace.invoke(ALICE, SYNC);
    // The answer comes at the time of the invocation.
    trace.wait(-1).answer(ALICE, refused, session, NO_TXNS, { ...UNSENT, err: CONNECTIONLOSS });
    expect(trace.answer(ALICE, close, session, ZXID).end().evidence(NAME)).toBe('');
  });

  it('is broken when one is never answered, although a later one is', () => {
    const alice = new Connection();
    const [, second] = [alice.invoke(), alice.invoke()];
    expect(alice.lose(second, UNSENT).end()).toContain('operation 1 (sync /a) was never answered');
  });

  it.each([
    ['SESSIONEXPIRED while its session lives', 'SyncConnected', SESSIONEXPIRED, 'had not been told'],
    ['CONNECTIONLOSS after the end of its session', 'Expired', CONNECTIONLOSS, 'had been told'],
  ] as const)('is broken when one fails with %s', (_, state, err, evidence) => {
    const alice = new Connection();
    const op = alice.invoke();
    expect(alice.state(state).lose(op, { err }).end()).toContain(evidence);
  });

  it('allows SESSIONEXPIRED in a living session only at the moment when a server replies so', () => {
    const failingAfter = (ms: number): string => {
      const alice = new Connection();
      const op = alice.invoke();
      // Each event advances the clock by a millisecond.
      alice
        .request(1)
        .reply(1, SESSIONEXPIRED)
        .trace.wait(ms - 1);
      return alice.lose(op, { err: SESSIONEXPIRED }).end();
    };
    expect(failingAfter(0)).toBe('');
    expect(failingAfter(1)).toContain('had not been told');
  });
});
