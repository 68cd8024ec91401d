import { describe, expect, it } from 'vitest';
import { NO_PASSWORD, type ClientPacket, type RequestBody } from '../../../protocol/client-packets.ts';
import {
  connectionId,
  NO_SESSION,
  sessionId,
  sid,
  type ConnectionId,
  type SessionId,
} from '../../../protocol/ids.ts';
import type { EnsembleConfig } from '../../../protocol/config.ts';
import { ErrorCode } from '../../../protocol/errors.ts';
import {
  DEFAULT_RELEASE,
  releaseOf,
  releaseWithIssue,
  type Release,
} from '../../../protocol/release/release.ts';
import { passwordOf, SessionIds } from '../../../protocol/server/session-id.ts';
import type { Packet } from '../../../protocol/packets.ts';
import { makeZxid, NO_TXNS } from '../../../protocol/zxid.ts';
import { LeaderBench } from '../../support/protocol/leader-bench.ts';
import { serverSpecs } from '../../support/sim/plans.ts';
import { bytes, txnOf } from '../../support/protocol/tree.ts';

const z = makeZxid;
const EXPIRER_MS = 10_000;
type ConnectRequest = ClientPacket & { readonly type: 'connectRequest' };

/** A leader without followers, which is a quorum by itself, and its clients. */
class Bench extends LeaderBench {
  #clients = 100;

  constructor(config: Partial<EnsembleConfig> = {}, release: Release = DEFAULT_RELEASE) {
    super({ sid: 1, servers: serverSpecs(1), config, release });
  }

  /** A new connection. */
  accepted(from = 'client:1'): ConnectionId {
    const connection = connectionId(-++this.#clients);
    this.context.cnxns.onAccept(connection, from);
    return connection;
  }

  sendConnectRequest(connection: ConnectionId, request: Partial<ConnectRequest> = {}): void {
    this.deliver(connection, {
      type: 'connectRequest',
      lastZxidSeen: NO_TXNS,
      timeOut: 10_000,
      sessionId: NO_SESSION,
      passwd: NO_PASSWORD,
      ...request,
    });
  }

  /** A new connection whose connect request has been answered. */
  connect(request: Partial<ConnectRequest> = {}): ConnectionId {
    const connection = this.accepted();
    this.sendConnectRequest(connection, request);
    this.settle();
    return connection;
  }

  request(connection: ConnectionId, xid: number, body: RequestBody): void {
    this.deliver(connection, { type: 'request', xid, body });
  }

  answer(connection: ConnectionId): Packet & { readonly type: 'connectResponse' } {
    const answer = this.sentOn(connection).find((packet) => packet.type === 'connectResponse');
    if (answer === undefined) throw new TypeError('the connect request was not answered');
    return answer;
  }

  sessionOf(connection: ConnectionId): SessionId {
    return this.answer(connection).sessionId;
  }
}

const leading = (config?: Partial<EnsembleConfig>, release?: Release): Bench => {
  const bench = new Bench(config, release);
  bench.lead();
  return bench;
};
const INVALID = { type: 'connectResponse', timeOut: 0, sessionId: NO_SESSION, passwd: NO_PASSWORD };
const credentials = (id: SessionId) => ({ sessionId: id, passwd: passwordOf(id) });

describe('a server outside of an established ensemble', () => {
  it('closes a connection at its first packet, without a reply', () => {
    const bench = new Bench();
    const connection = bench.accepted();
    expect(bench.isClosed(connection)).toBe(false);
    bench.sendConnectRequest(connection);
    expect([bench.isClosed(connection), bench.sentOn(connection)]).toEqual([true, []]);
  });
});

describe('a server that leaves its ensemble', () => {
  it('closes every client connection', () => {
    const bench = leading();
    const connection = bench.connect();
    bench.leader.shutdown('test');
    expect(bench.isClosed(connection)).toBe(true);
  });

  it('removes the watches of its clients', () => {
    const bench = leading();
    const connection = bench.connect();
    bench.request(connection, 1, { op: 'exists', path: '/none', watch: true });
    bench.settle();
    const { watches } = bench.context.database.tree;
    expect(watches.size).toBe(1);
    bench.leader.shutdown('test');
    expect(watches.size).toBe(0);
  });
});

describe('a client', () => {
  const auth = (scheme: string, text: string): RequestBody => ({ op: 'auth', scheme, auth: bytes(text) });
  const OPEN = [{ perms: 31, scheme: 'world', id: 'anyone' }];
  const node = { op: 'create', path: '/a', data: null, flags: 0 } as const;

  it('has the identity of its address, and those that it adds', () => {
    const bench = leading();
    const connection = bench.connect();
    bench.request(connection, -4, auth('digest', 'alice:a'));
    bench.request(connection, -4, auth('digest', 'alice:a'));
    bench.request(connection, 1, { op: 'whoAmI' });
    bench.settle();
    const clientInfo = [
      { scheme: 'ip', id: 'client' },
      { scheme: 'digest', id: 'alice' },
    ];
    expect(bench.sentOn(connection).slice(1)).toMatchObject([
      { xid: -4, zxid: NO_TXNS, err: ErrorCode.OK },
      { xid: -4 },
      { xid: 1, body: { clientInfo } },
    ]);
  });

  it('is closed after an auth packet of an unknown scheme, and gets AUTHFAILED before', () => {
    const bench = leading();
    const connection = bench.connect();
    bench.request(connection, -4, auth('kerberos', ''));
    expect(bench.sentOn(connection).at(-1)).toMatchObject({ xid: -4, err: ErrorCode.AUTHFAILED });
    expect(bench.isClosed(connection)).toBe(true);
  });

  it.each([
    ['3.6.4', { op: 'whoAmI' }, true],
    ['3.7.0', { op: 'whoAmI' }, false],
    ['3.5.10', { op: 'addWatch', path: '/', mode: 0 }, true],
    ['3.6.0', { op: 'addWatch', path: '/', mode: 0 }, false],
    ['3.4.14', { op: 'checkWatches', path: '/', type: 3 }, true],
    ['3.4.14', { op: 'getChildren2', path: '/', watch: false }, false],
    ['3.5.0', { ...node, op: 'createContainer', flags: 4, acl: [] }, true],
    ['3.5.1', { ...node, op: 'createContainer', flags: 4, acl: [] }, false],
  ] as const)(
    'of release %s is closed after %o, and gets UNIMPLEMENTED before: %j',
    (version, body, isClosed) => {
      const bench = leading({}, releaseOf(version));
      const connection = bench.connect();
      bench.request(connection, 1, body);
      bench.settle();
      const reply = bench.sentOn(connection).at(-1);
      expect(bench.isClosed(connection)).toBe(isClosed);
      if (isClosed) expect(reply).toEqual({ type: 'reply', xid: 1, zxid: -1, err: ErrorCode.UNIMPLEMENTED });
      else expect(reply).not.toMatchObject({ err: ErrorCode.UNIMPLEMENTED });
    },
  );

  it.each([
    ['3.9.7', { op: 'check', path: '/', version: -1 }, true],
    ['3.9.7', { op: 'deleteContainer', path: '/a' }, true],
    ['3.9.5', { op: 'deleteContainer', path: '/a' }, false],
  ] as const)('of release %s loses its connection over %o, without a txn: %j', (version, body, isRefused) => {
    const bench = leading({}, releaseOf(version));
    const connection = bench.connect();
    const before = bench.context.database.lastProcessedZxid;
    bench.request(connection, 1, body);
    bench.settle();
    expect(bench.isClosed(connection)).toBe(isRefused);
    expect(bench.context.database.lastProcessedZxid === before).toBe(isRefused);
  });

  it.each([
    ['3.5.10', 1],
    ['3.6.0', 0],
  ])('of release %s whose first xid is 0 has %i outstanding requests after the answer', (version, count) => {
    const bench = leading({}, releaseOf(version));
    const connection = bench.connect();
    bench.deliver(connection, { type: 'request', xid: 1, body: { op: 'sync', path: '/' }, hadXidZero: true });
    bench.settle();
    expect(bench.context.cnxns.get(connection)?.outstanding).toBe(count);
  });

  it('gets no event of a node that it may not read, but its watch is gone', () => {
    const bench = leading();
    const [connection, writer] = [bench.connect(), bench.connect()];
    bench.request(connection, 1, { op: 'exists', path: '/a', watch: true });
    bench.settle();
    bench.host.take();
    bench.request(writer, 1, { ...node, acl: [{ perms: 30, scheme: 'world', id: 'anyone' }] });
    bench.request(writer, 2, { op: 'setACL', path: '/a', acl: OPEN, version: -1 });
    bench.request(writer, 3, { op: 'setData', path: '/a', data: null, version: -1 });
    bench.settle();
    expect(bench.sentOn(connection)).toEqual([]);
    expect(bench.context.database.tree.watches.size).toBe(0);
  });
});

describe('a server with more outstanding requests than globalOutstandingLimit', () => {
  const write = { op: 'setData', path: '/', data: null, version: -1 } as const;
  const xidsOf = (bench: Bench, connection: ConnectionId): readonly unknown[] =>
    bench.sentOn(connection).flatMap((packet) => (packet.type === 'reply' ? [packet.xid] : []));
  it('reads one more request of each connection, and the next ones when it has replied', () => {
    const bench = leading({ globalOutstandingLimit: 2 });
    const [first, second] = [bench.connect(), bench.connect()];
    bench.host.take();
    for (let xid = 1; xid <= 6; xid++) bench.request(first, xid, write);
    for (let xid = 1; xid <= 3; xid++) bench.request(second, xid, write);
    bench.runStages();
    expect(bench.eventsOf('proposed')).toHaveLength(5);
    expect(bench.eventsOf('throttled').map(({ isThrottled }) => isThrottled)).toEqual([true, true]);
    bench.settle();
    expect([xidsOf(bench, first), xidsOf(bench, second)]).toEqual([
      [1, 2, 3, 4, 5, 6],
      [1, 2, 3],
    ]);
  });

  it('still reads pings before the connection has sent another request', () => {
    const bench = leading({ globalOutstandingLimit: 0 });
    const [busy, idle] = [bench.connect(), bench.connect()];
    bench.request(busy, 1, write);
    bench.request(busy, 2, write);
    bench.host.take();
    for (let i = 0; i < 3; i++) bench.request(idle, -2, { op: 'ping' });
    bench.runStages();
    expect(xidsOf(bench, idle)).toEqual([-2, -2, -2]);
  });
});

describe('a client host', () => {
  const LIMIT = 60;

  it('may open at most maxClientCnxns connections, without any effect on other hosts', () => {
    const bench = leading();
    const first = Array.from({ length: LIMIT }, (_, port) => bench.accepted(`many:${port}`));
    const tooMany = bench.accepted('many:61');
    const other = bench.accepted('other:1');
    const isClosed = (connection: ConnectionId): boolean => bench.isClosed(connection);
    expect([first.some(isClosed), isClosed(tooMany), isClosed(other)]).toEqual([false, true, false]);
  });

  it('may open another connection after it has closed one', () => {
    const bench = leading();
    const [first] = Array.from({ length: LIMIT }, (_, port) => bench.accepted(`many:${port}`));
    bench.context.cnxns.close(first ?? connectionId(0));
    expect(bench.isClosed(bench.accepted('many:61'))).toBe(false);
    expect(bench.isClosed(bench.accepted('many:62'))).toBe(true);
  });
});

describe('a connection whose client hangs up', () => {
  const isFull = (bench: Bench): boolean => bench.context.cnxns.isFullFor('client');
  const abandonAttempt = (): Bench => {
    const bench = leading({ maxClientCnxns: 1 });
    const connection = bench.accepted();
    bench.sendConnectRequest(connection, { timeOut: 4000 });
    bench.closed(connection);
    return bench;
  };

  it.each<[string, (bench: Bench) => void]>([
    ['its session is created', (bench) => bench.settle()],
    ['the expirer closes it', (bench) => bench.advance(EXPIRER_MS)],
    ['the server leaves its role', (bench) => bench.context.cnxns.closeAll()],
  ])('before the connect response counts for maxClientCnxns until %s', (_, end) => {
    const bench = abandonAttempt();
    expect(isFull(bench)).toBe(true);
    end(bench);
    expect(isFull(bench)).toBe(false);
  });

  it('while it is throttled counts for maxClientCnxns until its next reply', () => {
    const bench = leading({ maxClientCnxns: 1, globalOutstandingLimit: 0 });
    const connection = bench.connect();
    for (const xid of [1, 2])
      bench.request(connection, xid, { op: 'setData', path: '/', data: null, version: -1 });
    bench.closed(connection);
    expect(isFull(bench)).toBe(true);
    bench.settle();
    expect(isFull(bench)).toBe(false);
  });

  it.each(['accepted', 'connect'] as const)(
    'while the server reads it stops counting at once: %s',
    (open) => {
      const bench = leading({ maxClientCnxns: 1 });
      bench.closed(bench[open]());
      expect(isFull(bench)).toBe(false);
    },
  );
});

describe('a new client', () => {
  it('gets a session and its password when the createSession is committed', () => {
    const bench = leading();
    const connection = bench.accepted();
    bench.sendConnectRequest(connection, { passwd: 'whatever' });
    expect(bench.sentOn(connection)).toEqual([]);
    bench.settle();
    const { sessionId: id, ...rest } = bench.answer(connection);
    expect(rest).toEqual({ type: 'connectResponse', timeOut: 10_000, passwd: passwordOf(id) });
    expect(bench.eventsOf('committed')).toMatchObject([{ zxid: z(1, 1) }]);
  });

  it.each([
    ['never gets the id of another session', DEFAULT_RELEASE, false],
    ['may get the id of another session in releases with ZABSIM-23', releaseWithIssue('ZABSIM-23'), true],
  ])('%s if the server has served before in the same millisecond', (_, release, isSame) => {
    const bench = leading({}, release);
    const earlier = new SessionIds(sid(1), bench.host.elapsedMs).next();
    bench.context.database.apply(txnOf(1, { type: 'createSession', timeOut: 4000 }, earlier));
    expect(bench.sessionOf(bench.connect()) === earlier).toBe(isSame);
  });

  it.each([
    [0, 4000],
    [3999, 4000],
    [4000, 4000],
    [30_000, 30_000],
    [40_001, 40_000],
  ])('that asks for a timeout of %d ms gets %d ms', (timeOut, granted) => {
    const bench = leading();
    expect(bench.answer(bench.connect({ timeOut })).timeOut).toBe(granted);
  });

  it('is refused without a reply if it has seen a newer zxid than the server has', () => {
    const bench = leading();
    const ahead = bench.connect({ lastZxidSeen: z(1, 1) });
    expect([bench.isClosed(ahead), bench.sentOn(ahead)]).toEqual([true, []]);
    expect(bench.eventsOf('sessionRefused')).toMatchObject([{ reason: 'behind the client' }]);
    expect(bench.isClosed(bench.connect({ lastZxidSeen: z(1, 0) }))).toBe(false);
  });

  it('may send requests before its session exists, and gets the replies after the connect response', () => {
    const bench = leading();
    const connection = bench.accepted();
    bench.sendConnectRequest(connection);
    bench.request(connection, 1, { op: 'exists', path: '/', watch: false });
    bench.request(connection, 2, { op: 'ping' });
    expect(bench.sentOn(connection)).toEqual([]);
    bench.settle();
    expect(bench.sentTypes(connection)).toEqual(['connectResponse', 'reply', 'reply']);
  });
});

describe('a client that reconnects with its session', () => {
  const withSession = (): { bench: Bench; old: ConnectionId; id: SessionId } => {
    const bench = leading();
    const old = bench.connect();
    const id = bench.sessionOf(old);
    bench.host.take();
    return { bench, old, id };
  };

  it('keeps the session without a txn, and gets the timeout that it asks for now', () => {
    const { bench, id } = withSession();
    const connection = bench.connect({ ...credentials(id), timeOut: 6000 });
    expect(bench.answer(connection)).toEqual({ type: 'connectResponse', ...credentials(id), timeOut: 6000 });
    expect(bench.eventsOf('proposed')).toEqual([]);
    expect(bench.eventsOf('sessionAttached')).toMatchObject([{ sessionId: id, timeOut: 6000, isNew: false }]);
  });

  it('causes its old connection to be closed', () => {
    const { bench, old, id } = withSession();
    bench.connect(credentials(id));
    expect(bench.isClosed(old)).toBe(true);
  });

  it('gets the reply that the session has expired if the password is wrong, and loses its old connection too', () => {
    const { bench, old, id } = withSession();
    const connection = bench.connect({ sessionId: id, passwd: NO_PASSWORD });
    expect(bench.sentOn(connection)).toEqual([INVALID]);
    expect([bench.isClosed(connection), bench.isClosed(old)]).toEqual([true, true]);
  });

  it('keeps its old connection if it is refused because it has seen a newer zxid', () => {
    const { bench, old, id } = withSession();
    const connection = bench.connect({ ...credentials(id), lastZxidSeen: z(9, 9) });
    expect([bench.isClosed(connection), bench.isClosed(old)]).toEqual([true, false]);
    expect(bench.sentOn(connection)).toEqual([]);
  });

  it.each([
    ['is unknown', (): SessionId => sessionId('0x77')],
    [
      'was closed',
      (bench: Bench, old: ConnectionId, id: SessionId): SessionId => {
        bench.request(old, 1, { op: 'closeSession' });
        bench.settle();
        return id;
      },
    ],
    [
      'has expired',
      (bench: Bench, _: ConnectionId, id: SessionId): SessionId => {
        bench.advance(20_000);
        bench.settle();
        return id;
      },
    ],
  ])('gets the reply that the session has expired if the session %s', (_, dead) => {
    const { bench, old, id } = withSession();
    const connection = bench.connect(credentials(dead(bench, old, id)));
    expect(bench.sentOn(connection)).toEqual([INVALID]);
    expect(bench.isClosed(connection)).toBe(true);
  });
});

describe('the connection of a session', () => {
  it('is closed after the reply to its closeSession', () => {
    const bench = leading();
    const connection = bench.connect();
    bench.host.take();
    bench.request(connection, 7, { op: 'closeSession' });
    bench.settle();
    expect(bench.sentOn(connection)).toMatchObject([{ type: 'reply', xid: 7, err: 0, zxid: z(1, 2) }]);
    expect(bench.isClosed(connection)).toBe(true);
  });

  it('is closed without a packet when the session expires', () => {
    const bench = leading();
    const connection = bench.connect({ timeOut: 4000 });
    bench.host.take();
    bench.advance(8000);
    bench.settle();
    expect([bench.sentOn(connection), bench.isClosed(connection)]).toEqual([[], true]);
  });
});

describe('a connection that sends an invalid packet', () => {
  it('is closed if the packet is too large', () => {
    const bench = leading();
    const connection = bench.connect();
    bench.host.take();
    const data = new Uint8Array(1_100_000);
    bench.request(connection, 1, { op: 'setData', path: '/', data, version: -1 });
    bench.settle();
    expect([bench.sentOn(connection), bench.isClosed(connection), bench.eventsOf('proposed')]).toEqual([
      [],
      true,
      [],
    ]);
  });

  it('is closed if the packet is not one of a client', () => {
    const bench = leading();
    const connection = bench.accepted();
    bench.deliver(connection, { type: 'UPTODATE' });
    expect(bench.isClosed(connection)).toBe(true);
  });
});

describe('a connection', () => {
  /** Advances the time until the connection is closed. */
  const closedAt = (bench: Bench, connection: ConnectionId): number => {
    while (!bench.isClosed(connection) && bench.host.elapsedMs < 200_000) {
      bench.advance(1000);
      bench.settle();
    }
    return bench.host.elapsedMs;
  };

  it('is closed after one to two buckets of the expirer if it sends nothing', () => {
    const bench = leading();
    bench.advance(3000);
    expect(closedAt(bench, bench.accepted())).toBe(2 * EXPIRER_MS);
  });

  it('is closed after its session timeout if it sends nothing more', () => {
    const bench = leading();
    bench.advance(3000);
    const connection = bench.connect({ timeOut: 40_000 });
    bench.context.timers.cancel('sessions/expiry');
    expect(closedAt(bench, connection)).toBe(5 * EXPIRER_MS);
  });

  it('stays open while it sends packets', () => {
    const bench = leading();
    const connection = bench.connect();
    for (let i = 0; i < 30; i++) {
      bench.advance(3000);
      bench.request(connection, i, { op: 'ping' });
      bench.settle();
    }
    expect(bench.isClosed(connection)).toBe(false);
  });

  it('stays open while the server sends events', () => {
    const bench = leading();
    const [silent, writer] = [bench.connect({ timeOut: 40_000 }), bench.connect({ timeOut: 40_000 })];
    bench.context.timers.cancel('sessions/expiry');
    bench.request(silent, 1, { op: 'addWatch', path: '/', mode: 1 });
    for (let xid = 1; xid <= 10; xid++) {
      bench.advance(10_000);
      bench.request(writer, xid, { op: 'setData', path: '/', data: null, version: -1 });
      bench.settle();
    }
    expect(bench.isClosed(silent)).toBe(false);
    bench.advance(60_000);
    expect(bench.isClosed(silent)).toBe(true);
  });

  it('gets no watch from a read that is answered after it was closed', () => {
    const bench = leading();
    const connection = bench.connect();
    bench.request(connection, 1, { op: 'exists', path: '/', watch: true });
    bench.closed(connection);
    bench.settle();
    expect(bench.context.database.tree.watches.size).toBe(0);
  });

  it('loses its watches when it is closed', () => {
    const bench = leading();
    const [watcher, writer] = [bench.connect(), bench.connect()];
    bench.request(watcher, 1, { op: 'exists', path: '/', watch: true });
    bench.settle();
    bench.closed(watcher);
    bench.host.take();
    bench.request(writer, 1, { op: 'setData', path: '/', data: bytes('x'), version: -1 });
    bench.settle();
    expect([bench.sentOn(watcher), bench.context.database.tree.watches.size]).toEqual([[], 0]);
  });
});
