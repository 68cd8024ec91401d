import { describe, expect, it } from 'vitest';
import { NO_PASSWORD, PING_XID } from '../../../../../../protocol/client-packets.ts';
import { NO_SESSION, sessionId } from '../../../../../../protocol/ids.ts';
import type { Packet } from '../../../../../../protocol/packets.ts';
import { makeZxid, NO_TXNS } from '../../../../../../protocol/zxid.ts';
import type { ClientPlan } from '../../../../../../sim/model/plan/client-plan.ts';
import type { RunPlan } from '../../../../../../sim/model/plan/plan.ts';
import { ALICE, TraceBuilder } from '../../../../../support/sim/trace-builder.ts';
import { ON_REAL_SERVERS } from '../../../../../support/sim/server-traits.ts';

const NAME = 'sessions-and-ephemerals';
const SESSION = sessionId('0x1');
const [LEADER, FOLLOWER] = [1, 2];
const z = (counter: number) => makeZxid(1, counter);
type Fields<Type extends Packet['type']> = Partial<Extract<Packet, { type: Type }>>;

/** Alice is a client of the follower. Servers grant timeouts from 4 s to 40 s, and a tick is 2 s. */
class Alice {
  readonly trace: TraceBuilder;

  constructor(plan: Partial<ClientPlan> = {}, run: Partial<RunPlan> = {}) {
    this.trace = new TraceBuilder({ clients: [plan], plan: run }).lead(LEADER, 1);
    this.deliver(LEADER, FOLLOWER, { type: 'UPTODATE' });
  }

  deliver(from: number, to: number, packet: Packet, connection = 2): this {
    this.trace.emit(to, { type: 'delivered', from, connection, packet });
    return this;
  }

  asks(fields: Fields<'connectRequest'> = {}, connection?: number): this {
    const request = { lastZxidSeen: NO_TXNS, timeOut: 10_000, sessionId: NO_SESSION, passwd: NO_PASSWORD };
    return this.deliver(ALICE, FOLLOWER, { type: 'connectRequest', ...request, ...fields }, connection);
  }

  asksAgain(fields: Fields<'connectRequest'> = {}): this {
    this.trace.state(ALICE, 'Disconnected', SESSION);
    return this.asks({ sessionId: SESSION, passwd: 'a1', ...fields });
  }

  gets(fields: Fields<'connectResponse'> = {}): this {
    const response = { timeOut: 10_000, sessionId: SESSION, passwd: 'a1' };
    return this.deliver(FOLLOWER, ALICE, { type: 'connectResponse', ...response, ...fields });
  }

  created(timeOut = 10_000): this {
    this.trace.broadcast({ type: 'createSession', timeOut }, { sessionId: SESSION });
    return this;
  }

  closed(): this {
    this.trace.broadcast({ type: 'closeSession', paths: [] }, { sessionId: SESSION });
    return this;
  }

  connected(): this {
    this.trace.state(ALICE, 'SyncConnected', SESSION);
    return this;
  }

  pings(): this {
    return this.deliver(ALICE, FOLLOWER, { type: 'request', xid: PING_XID, body: { op: 'ping' } });
  }

  /** The follower answers a PING of the leader every second. */
  isReported(isReported: boolean, seconds: number): this {
    const touched = isReported ? [{ sessionId: SESSION, timeOut: 10_000 }] : [];
    for (let second = 0; second < seconds; second++) {
      this.wait(1000).deliver(LEADER, FOLLOWER, { type: 'PING', zxid: z(1), touched: [] });
      this.deliver(FOLLOWER, LEADER, { type: 'PING', zxid: z(1), touched });
    }
    return this;
  }

  expires(timeOut = 10_000): this {
    this.trace.emit(LEADER, { type: 'sessionExpired', sessionId: SESSION, timeOut });
    return this;
  }

  leaderStops(): this {
    this.trace.emit(LEADER, { type: 'stoppedServing', reason: '' });
    return this;
  }

  wait(ms: number): this {
    this.trace.wait(ms);
    return this;
  }

  get evidence(): string {
    return this.trace.evidence(NAME);
  }
}

const inSession = (plan?: Partial<ClientPlan>): Alice => new Alice(plan).asks().created().gets().connected();

describe('a connect response', () => {
  it.each([
    [1000, 4000],
    [10_000, 10_000],
    [60_000, 40_000],
  ])('to a client that asks for %i ms grants %i ms, and nothing else', (asked, limited) => {
    const granting = (timeOut: number): string =>
      new Alice().asks({ timeOut: asked }).gets({ timeOut }).evidence;
    expect(granting(limited)).toBe('');
    for (const wrong of [limited - 1, limited + 1])
      expect(granting(wrong)).toContain(`granted ${wrong} ms instead of ${limited} ms`);
  });

  it('answers the request on its own connection, even if one from an earlier connection has arrived late', () => {
    expect(new Alice().asks().asks({ timeOut: 5000 }, 1).gets().evidence).toBe('');
    expect(new Alice().asks({ timeOut: 5000 }).asks({}, 1).gets().evidence).toContain('granted 10000 ms');
  });

  it.each<[string, () => Alice, string]>([
    [
      'another timeout than the txn',
      () => new Alice().asks().created(5000).gets(),
      'unlike the createSession',
    ],
    [
      'another session',
      () =>
        inSession()
          .asksAgain()
          .gets({ sessionId: sessionId('0x2') }),
      'gave it session 0x2',
    ],
    [
      'another password',
      () => inSession().asksAgain().gets({ passwd: 'b2' }),
      'another password than before',
    ],
    ['a read-only session unasked', () => new Alice().asks().gets({ readOnly: true }), 'in read-only mode'],
    ['a session that has ended', () => inSession().closed().asksAgain().gets(), 'had been committed'],
  ])('breaks the promise if it gives %s', (_, alice, evidence) => {
    expect(alice().evidence).toContain(evidence);
  });

  it('may accept a session that has ended since the request, or that a deposed leader still knows', () => {
    expect(inSession().asksAgain().closed().gets().evidence).toBe('');
    const alice = inSession();
    alice.trace.lead(3, 2, { acks: [2, 3] });
    expect(alice.closed().asksAgain().gets().evidence).toBe('');
  });
});

describe('a createSession', () => {
  it('breaks the promise if its timeout is outside the limits', () => {
    expect(new Alice().created(40_001).evidence).toContain('no server could grant its client that timeout');
  });
});

describe('a session at a learner', () => {
  it('is not alive because the learner says so', () => {
    expect(inSession().isReported(true, 12).leaderStops().evidence).toBe('');
    expect(inSession().isReported(true, 14).leaderStops().evidence).toContain(
      'no sign of life from its client',
    );
  });

  it.each([true, false])('is alive if the learner has heard its client (reported: %s)', (isReported) => {
    const heard = (): Alice => inSession().isReported(false, 6).pings().isReported(isReported, 1);
    expect(heard().wait(9000).expires().evidence).toContain('timeout was last reset');
    expect(heard().wait(10_000).expires().evidence).toBe('');
  });

  const onRealServers = (): Alice =>
    new Alice({}, ON_REAL_SERVERS).asks().created().gets().connected().isReported(false, 6);
  const REPLY: Packet = { type: 'reply', xid: PING_XID, zxid: z(1), err: 0 };

  it('need not be reported by a real learner that has not answered its client before the PING', () => {
    const after = (alice: Alice): string => alice.isReported(false, 1).wait(4000).expires().evidence;
    expect(after(onRealServers().pings())).toBe('');
    expect(after(onRealServers().pings().deliver(FOLLOWER, ALICE, REPLY))).toContain(
      'timeout was last reset',
    );
  });

  it('is alive if a real learner reports it late, but not if that is long after the reply', () => {
    const after = (alice: Alice): string =>
      alice.isReported(false, 8).isReported(true, 1).wait(9000).leaderStops().evidence;
    expect(after(onRealServers().pings())).toBe('');
    expect(after(onRealServers().pings().deliver(FOLLOWER, ALICE, REPLY))).toContain('no sign of life');
  });

  it.each([
    [LEADER, false],
    [FOLLOWER, true],
  ])('may expire in spite of a report only if the real leader is slow (slow: %i)', (slow, isBroken) => {
    const alice = onRealServers();
    alice.trace.emit(LEADER, { type: 'fault', kind: 'slowCpu', text: '', cause: '', struck: [slow] });
    const { evidence } = alice.pings().isReported(true, 1).wait(4000).expires();
    expect(evidence.includes('timeout was last reset')).toBe(isBroken);
  });

  it('may expire if the learner has heard its client, but no PING since', () => {
    expect(inSession().isReported(false, 6).pings().wait(5000).expires().evidence).toBe('');
  });

  it('has the timeout that its client got, whatever the leader says', () => {
    expect(inSession().wait(6000).expires(5000).evidence).toContain('(timeout 10000 ms)');
  });

  it('may expire after the shorter timeout that its client asked for when it came back', () => {
    const alice = inSession().asksAgain({ timeOut: 5000 }).gets({ timeOut: 5000 });
    expect(alice.wait(6000).expires().evidence).toBe('');
  });

  describe('that has expired', () => {
    const YOUNGER = sessionId('0x2');
    const created = (alice: Alice): Alice => {
      alice.trace.emit(FOLLOWER, { type: 'sessionStep', sessionId: YOUNGER, step: 'created' });
      return alice;
    };
    const proposed = (alice: Alice): string => {
      alice.trace.propose({ type: 'createSession', timeOut: 10_000 }, { sessionId: YOUNGER });
      return alice.evidence;
    };
    const silent = (): Alice => inSession().wait(11_000);

    it('may wait for its end for any time', () => {
      expect(silent().expires().wait(3_600_000).leaderStops().evidence).toBe('');
    });

    it('ends before a session that is created afterwards', () => {
      expect(proposed(created(silent().expires()).closed())).toBe('');
      expect(proposed(created(silent().expires()))).toContain('has not proposed its end');
    });

    it('may end after a session that was created before', () => {
      expect(proposed(created(silent()).expires())).toBe('');
    });
  });

  it('gets no replies to its pings after its end', () => {
    const replied = (counter: number): string =>
      inSession()
        .closed()
        .deliver(FOLLOWER, ALICE, { type: 'reply', xid: PING_XID, zxid: z(counter), err: 0 }).evidence;
    expect(replied(1)).toBe('');
    expect(replied(2)).toContain('a ping of client alice was answered');
  });
});

describe('a client library', () => {
  it.each<[string, Partial<ClientPlan>, number, boolean]>([
    ["Java's within two thirds of the timeout", {}, 6700, true],
    ["Java's later", {}, 6800, false],
    ['kazoo at any time', { library: { name: 'kazoo' } }, 60_000, true],
  ])('reports a silent server: %s', (_, plan, silentMs, isKept) => {
    const { trace } = inSession(plan).wait(silentMs);
    expect(trace.state(ALICE, 'Disconnected', SESSION).broken).toEqual(isKept ? [] : [NAME]);
  });

  it('comes back with the last zxid that its application has seen', () => {
    const comingBack = (lastZxidSeen: typeof NO_TXNS): string => {
      const alice = inSession();
      alice.trace.ask(ALICE, SESSION, { op: 'sync', path: '/' }, z(1));
      return alice.asksAgain({ lastZxidSeen }).gets().evidence;
    };
    expect(comingBack(z(1))).toBe('');
    expect(comingBack(NO_TXNS)).toContain('its application had got an answer with 0x100000001');
  });

  it('does not open another session without telling its application', () => {
    const alice = inSession()
      .asksAgain({ sessionId: NO_SESSION })
      .gets({ sessionId: sessionId('0x2') });
    expect(alice.evidence).toContain('had not been told of the end of session 0x1');
  });

  it('tells its application what the connect response means', () => {
    const alice = inSession().asksAgain().gets({ timeOut: 0, sessionId: NO_SESSION }).connected();
    expect(alice.evidence).toContain('the connect response that it had got means Expired');
  });

  it('tells its application of a lost connection before it tells it of the next one', () => {
    const alice = inSession().asks({ sessionId: SESSION, passwd: 'a1' }).gets().connected();
    expect(alice.evidence).toContain('had not told it of the loss of its last connection');
  });
});
