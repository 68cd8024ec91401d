/**
 * The client connections of a server (NIOServerCnxnFactory, NIOServerCnxn, and the part of ZooKeeperServer that
 * handles connect requests). The port is open while the process runs, but only a server in an established ensemble
 * answers on it. Left out: RequestThrottler, the limit on the total number of connections (maxCnxns), four-letter
 * words, and Netty.
 */
import { authenticate, permits, Perms, union } from '../auth/acl.ts';
import {
  NO_PASSWORD,
  type AuthRequest,
  type ClientPacket,
  type EventType,
  type ServerPacket,
} from '../client-packets.ts';
import type { Acl, Id } from '../database/txn.ts';
import { NO_TXN_ZXID, type WatchSink } from '../database/watch-manager.ts';
import { ErrorCode } from '../errors.ts';
import { NO_SESSION, type ConnectionId, type SessionId } from '../ids.ts';
import type { Packet } from '../packets.ts';
import { addTo, type Multimap, removeFrom } from '../multimap.ts';
import { Queue } from '../queue.ts';
import { hostIn } from '../config.ts';
import { isKnownOperation } from '../release/unknown-operations.ts';
import type { ServerContext } from '../server-context.ts';
import { frameLength } from '../wire/frame-length.ts';
import { NO_TXNS, type Zxid } from '../zxid.ts';
import { passwordOf } from './session-id.ts';
import type { ZooKeeperServer } from './zookeeper-server.ts';
import { Reason } from '../reasons.ts';

/** NIOServerCnxn. */
export interface ServerCnxn {
  readonly connection: ConnectionId;
  readonly remoteHost: string;
  /** The identities of the client. The list is replaced when one is added, because requests refer to it. */
  authInfo: readonly Id[];
  /** Change it with `ServerCnxnFactory.setSessionId`, which keeps an index. */
  sessionId: SessionId;
  /** The negotiated session timeout, ms. 0 before the connect request. */
  timeOut: number;
  /** The timeout in the connect request, ms. Only the trace uses it. */
  askedTimeOut?: number;
  /**
   * Whether the server reads requests (NIOServerCnxn.enableRecv): from the connect response on, but not while it has
   * too many outstanding requests. Requests that it does not read stay in `unread`.
   */
  isReading: boolean;
  readonly unread: Queue<ClientPacket>;
  /** Requests without a reply. */
  outstanding: number;
  /** When the connection is closed if nothing is read or written, ms. */
  deadlineMs: number;
}

/** zookeeper.nio.sessionlessCnxnTimeout. Connections expire in buckets of the same length. */
const CNXN_EXPIRY_MS = 10_000;
const EXPIRER_TIMER = 'clients/expirer';

type Context = Pick<ServerContext, 'host' | 'connections' | 'timers' | 'config' | 'release' | 'database'>;

export class ServerCnxnFactory implements WatchSink {
  readonly #context: Context;
  readonly #cnxns = new Map<ConnectionId, ServerCnxn>();
  /** The connections whose clients have hung up without the server noticing. They stay in the two indexes below. */
  readonly #abandoned = new Map<ConnectionId, ServerCnxn>();
  /** NIOServerCnxnFactory.ipMap. */
  readonly #byHost: Multimap<string, ServerCnxn> = new Map();
  readonly #bySession: Multimap<SessionId, ServerCnxn> = new Map();
  #zks: ZooKeeperServer | undefined;

  constructor(context: Context) {
    this.#context = context;
  }

  /** From now on this server answers the clients. */
  setZooKeeperServer(zks: ZooKeeperServer): void {
    this.#zks = zks;
  }

  /** closeAllConnections: the server has left its ensemble. The clients keep their sessions. */
  closeAll(): void {
    for (const cnxn of this.#all) this.#close(cnxn);
    this.#zks = undefined;
  }

  onAccept(connection: ConnectionId, remoteAddress: string): void {
    const remoteHost = hostIn(remoteAddress);
    if (this.isFullFor(remoteHost)) {
      this.#context.host.close(connection);
      return;
    }
    if (this.aliveCount === 0) this.#armExpirer();
    const cnxn: ServerCnxn = {
      connection,
      remoteHost,
      authInfo: [{ scheme: 'ip', id: remoteHost }],
      sessionId: NO_SESSION,
      timeOut: 0,
      isReading: false,
      unread: new Queue(),
      outstanding: 0,
      deadlineMs: this.#deadlineAfter(CNXN_EXPIRY_MS),
    };
    this.#cnxns.set(connection, cnxn);
    addTo(this.#byHost, remoteHost, cnxn);
    this.#context.connections.adopt(connection, {
      onPacket: (packet) => this.#onPacket(cnxn, packet),
      onPartOfPacket: () => this.#touch(cnxn),
      onClosed: () => this.#onHungUp(cnxn),
    });
  }

  /**
   * The client has closed the connection, or it broke. NIOServerCnxn.doIO finds that out by reading, and it doesn't
   * read while a connect request waits for its response, or while the connection is throttled. Such a connection still
   * counts for maxClientCnxns until it's answered, it expires, its session ends or reconnects here, or the role ends.
   * Differs: a throttled connection goes at its next reply, with its unread requests. In ZooKeeper only the second
   * write fails, and the server may read a few more requests before that.
   */
  #onHungUp(cnxn: ServerCnxn): void {
    const hasSentConnectRequest = cnxn.timeOut > 0;
    if (cnxn.isReading || !hasSentConnectRequest) return this.#forget(cnxn);
    this.#stopServing(cnxn);
    this.#abandoned.set(cnxn.connection, cnxn);
  }

  /** The client's host for each connection that the server still counts as alive although the client has hung up. */
  get abandonedHosts(): readonly string[] {
    return [...this.#abandoned.values()].map(({ remoteHost }) => remoteHost);
  }

  get #all(): readonly ServerCnxn[] {
    return [...this.#cnxns.values(), ...this.#abandoned.values()];
  }

  /** ServerCnxnFactory.getNumAliveConnections, which includes the abandoned ones. */
  get aliveCount(): number {
    return this.#cnxns.size + this.#abandoned.size;
  }

  /**
   * Whether the host already has maxClientCnxns connections to this server (NIOServerCnxnFactory.getClientCnxnCount).
   */
  isFullFor(remoteHost: string): boolean {
    const { maxClientCnxns } = this.#context.config;
    return maxClientCnxns > 0 && (this.#byHost.get(remoteHost)?.size ?? 0) >= maxClientCnxns;
  }

  send(connection: ConnectionId, packet: ServerPacket): void {
    const cnxn = this.#cnxns.get(connection);
    if (cnxn === undefined) return this.close(connection);
    this.#write(cnxn, packet);
    if (packet.type === 'reply' && isCounted(packet.xid)) this.#onReplied(cnxn);
  }

  /**
   * NIOServerCnxn.sendBuffer. As with NIO and Netty, no thread waits for a client that doesn't read.
   * Differs: its replies and events cost no memory. A real server queues them on its heap without a limit, so a paused
   * client with large reads or a busy persistent watch can cause long garbage collections or an OutOfMemoryError.
   */
  #write(cnxn: ServerCnxn, packet: ServerPacket): void {
    this.#context.host.send(cnxn.connection, packet);
    this.#touch(cnxn);
  }

  /** ServerCnxn.decrOutstandingAndCheckThrottle. The last reply always ends the pause. */
  #onReplied(cnxn: ServerCnxn): void {
    cnxn.outstanding--;
    if (cnxn.isReading || (cnxn.outstanding > 0 && this.#zks?.isOverloaded === true)) return;
    this.#context.host.emit({ type: 'throttled', sessionId: cnxn.sessionId, isThrottled: false });
    this.#enableRecv(cnxn);
  }

  #disableRecv(cnxn: ServerCnxn): void {
    cnxn.isReading = false;
    this.#context.host.emit({ type: 'throttled', sessionId: cnxn.sessionId, isThrottled: true });
  }

  #enableRecv(cnxn: ServerCnxn): void {
    cnxn.isReading = true;
    this.#readWaiting(cnxn);
  }

  #readWaiting(cnxn: ServerCnxn): void {
    while (cnxn.isReading) {
      const packet = cnxn.unread.shift();
      if (packet === undefined) return;
      this.#onPacket(cnxn, packet);
    }
  }

  /**
   * NIOServerCnxn.process: a client gets no event of a node that it may not read. Its watch is gone all the same.
   * Before ZOOKEEPER-4799 was fixed, it got the event.
   */
  watchFired(
    connection: ConnectionId,
    eventType: EventType,
    path: string,
    zxid: Zxid,
    acl: readonly Acl[],
  ): void {
    const cnxn = this.#cnxns.get(connection);
    if (cnxn === undefined) return;
    const { config, release } = this.#context;
    if (!config.skipACL && !release.watchEventsIgnoreAcl && !permits(acl, Perms.READ, cnxn.authInfo)) return;
    this.send(connection, { type: 'watcherEvent', eventType, path, zxid });
  }

  /** Closes the connection. Call it instead of answering an abandoned one, because the answer would reveal its end. */
  close(connection: ConnectionId): void {
    const cnxn = this.#cnxns.get(connection) ?? this.#abandoned.get(connection);
    if (cnxn !== undefined) this.#close(cnxn);
  }

  /** ServerCnxnFactory.closeSession: closes every connection that uses the session. */
  closeSession(sessionId: SessionId): void {
    for (const cnxn of this.#bySession.get(sessionId) ?? []) this.#close(cnxn);
  }

  /** NIOServerCnxn.setSessionId. */
  setSessionId(cnxn: ServerCnxn, sessionId: SessionId): void {
    removeFrom(this.#bySession, cnxn.sessionId, cnxn);
    cnxn.sessionId = sessionId;
    if (this.#cnxns.has(cnxn.connection)) addTo(this.#bySession, sessionId, cnxn);
  }

  /** Returns the connection if a client is still at its other end. */
  get(connection: ConnectionId): ServerCnxn | undefined {
    return this.#cnxns.get(connection);
  }

  /**
   * ZooKeeperServer.finishSessionInit: sends the connect response, then processes the requests that arrived before
   * it.
   */
  finishSessionInit(connection: ConnectionId, valid: boolean): void {
    const cnxn = this.#cnxns.get(connection);
    if (cnxn === undefined) return this.close(connection);
    const { sessionId, timeOut } = cnxn;
    const session = valid
      ? { timeOut, sessionId, passwd: passwordOf(sessionId) }
      : { timeOut: 0, sessionId: NO_SESSION, passwd: NO_PASSWORD };
    const readOnly = this.#zks?.isReadOnly === true ? { readOnly: true } : {};
    this.#write(cnxn, { type: 'connectResponse', ...session, ...readOnly });
    if (!valid) return this.#close(cnxn);
    this.#enableRecv(cnxn);
  }

  #onPacket(cnxn: ServerCnxn, packet: Packet): void {
    const zks = this.#zks;
    if (packet.type === 'isro') return this.#answerIsro(cnxn);
    if (zks === undefined) return this.#close(cnxn);
    if (packet.type === 'request' && !cnxn.isReading) return cnxn.unread.push(packet);
    this.#touch(cnxn);
    if (packet.type === 'connectRequest') this.#onConnectRequest(zks, cnxn, packet);
    else if (packet.type !== 'request') this.#close(cnxn);
    else if (frameLength(packet) > this.#context.config.juteMaxBuffer) this.#close(cnxn);
    else this.#processPacket(zks, cnxn, packet);
  }

  /**
   * IsroCommand.
   * Differs: no four-letter word blocks. With NIO, an I/O worker writes the answer with a blocking send, and `wchc` and
   * `wchp` hold the lock of the watches meanwhile. So a stuck monitoring tool can stall only a real server.
   */
  #answerIsro(cnxn: ServerCnxn): void {
    const mode = this.#zks?.isReadOnly === true ? 'ro' : 'rw';
    const answer = this.#zks === undefined ? 'null' : mode;
    this.#write(cnxn, { type: 'isroAnswer', answer });
    this.#close(cnxn);
  }

  /** ZooKeeperServer.processPacket. The request itself does not count yet when the server decides whether to go on. */
  #processPacket(
    zks: ZooKeeperServer,
    cnxn: ServerCnxn,
    { xid, body, hadXidZero }: ClientPacket & { readonly type: 'request' },
  ): void {
    const { release } = this.#context;
    // In releases with ZOOKEEPER-3177 the xid 0 counts when its request arrives, but not when it is answered.
    if (hadXidZero && release.xidZeroStaysOutstanding) cnxn.outstanding++;
    if (isCounted(xid)) {
      cnxn.outstanding++;
      if (zks.isOverloaded) this.#disableRecv(cnxn);
    }
    if (body.op === 'auth') this.#authenticate(cnxn, xid, body);
    else if (body.op === 'deleteContainer' && !release.clientsMayDeleteContainers) this.#close(cnxn);
    else if (body.op === 'check' || !isKnownOperation(body.op, release)) this.#refuseUnimplemented(cnxn, xid);
    else zks.submitClientRequest(cnxn, xid, body);
  }

  /**
   * UnimplementedRequestProcessor. The session stays open.
   * Differs: each release refuses a check outside a multi. Those before 3.8.5 and 3.9.3 accept it (ZOOKEEPER-2623).
   */
  #refuseUnimplemented(cnxn: ServerCnxn, xid: number): void {
    this.#write(cnxn, { type: 'reply', xid, zxid: NO_TXN_ZXID, err: ErrorCode.UNIMPLEMENTED });
    this.#close(cnxn);
  }

  /** Auth packets do not go through the pipeline. */
  #authenticate(cnxn: ServerCnxn, xid: number, { scheme, auth }: AuthRequest): void {
    const { remoteHost, authInfo } = cnxn;
    const { superDigest } = this.#context.config;
    const ids = authenticate(scheme, auth, { remoteHost, superDigest });
    const err = ids === undefined ? ErrorCode.AUTHFAILED : ErrorCode.OK;
    this.#write(cnxn, { type: 'reply', xid, zxid: NO_TXNS, err });
    if (ids === undefined) return this.#close(cnxn);
    cnxn.authInfo = union(authInfo, ids);
  }

  /** ZooKeeperServer.processConnectRequest. */
  #onConnectRequest(
    zks: ZooKeeperServer,
    cnxn: ServerCnxn,
    request: ClientPacket & { readonly type: 'connectRequest' },
  ): void {
    const { sessionId, lastZxidSeen, readOnly = false } = request;
    // If the client has seen a newer state than this server has, it must try another server.
    const isBehind = lastZxidSeen > this.#context.database.lastProcessedZxid;
    const reason = zks.refusal?.(sessionId, readOnly) ?? (isBehind ? Reason.BEHIND_THE_CLIENT : undefined);
    if (reason !== undefined) {
      this.#context.host.emit({ type: 'sessionRefused', sessionId, reason });
      this.#close(cnxn);
      return;
    }
    cnxn.askedTimeOut = request.timeOut;
    cnxn.timeOut = zks.negotiate(request.timeOut);
    cnxn.deadlineMs = this.#deadlineAfter(cnxn.timeOut);
    if (request.sessionId === NO_SESSION) return zks.createSession(cnxn);
    // The old connection is closed before the password is checked, as in ZooKeeper.
    this.closeSession(request.sessionId);
    this.setSessionId(cnxn, request.sessionId);
    if (request.passwd !== passwordOf(request.sessionId)) this.#refusePassword(cnxn);
    else zks.revalidateSession(cnxn);
  }

  #refusePassword({ connection, sessionId }: ServerCnxn): void {
    this.#context.host.note({ type: 'sessionStep', sessionId, step: 'wrongPassword' });
    this.finishSessionInit(connection, false);
  }

  #close(cnxn: ServerCnxn): void {
    this.#context.connections.close(cnxn.connection);
    this.#forget(cnxn);
  }

  #forget(cnxn: ServerCnxn): void {
    this.#stopServing(cnxn);
    this.#abandoned.delete(cnxn.connection);
    removeFrom(this.#byHost, cnxn.remoteHost, cnxn);
    removeFrom(this.#bySession, cnxn.sessionId, cnxn);
  }

  #stopServing(cnxn: ServerCnxn): void {
    cnxn.isReading = false;
    this.#cnxns.delete(cnxn.connection);
    this.#context.database.tree.watches.removeConnection(cnxn.connection);
  }

  // ------------------------------------------------------------------------------------- expirer

  #deadlineAfter(timeoutMs: number): number {
    return (Math.floor((this.#context.host.elapsedMs + timeoutMs) / CNXN_EXPIRY_MS) + 1) * CNXN_EXPIRY_MS;
  }

  /** NIOServerCnxnFactory.touchCnxn: the server has read from the connection, or written to it. */
  #touch(cnxn: ServerCnxn): void {
    cnxn.deadlineMs = this.#deadlineAfter(cnxn.timeOut || CNXN_EXPIRY_MS);
  }

  #armExpirer(): void {
    const untilNextMs = CNXN_EXPIRY_MS - (this.#context.host.elapsedMs % CNXN_EXPIRY_MS);
    this.#context.timers.set(EXPIRER_TIMER, untilNextMs, () => this.#expire());
  }

  /**
   * NIOServerCnxnFactory.ConnectionExpirerThread: closes silent connections. This does not end their sessions.
   * Differs: every release has this thread. 3.4 lacks it, so abandoned connections count for longer there.
   */
  #expire(): void {
    for (const cnxn of this.#all) if (cnxn.deadlineMs <= this.#context.host.elapsedMs) this.#close(cnxn);
    if (this.aliveCount > 0) this.#armExpirer();
  }
}

/** Pings, auth packets and setWatches have negative xids, and do not count as outstanding. */
const isCounted = (xid: number): boolean => xid > 0;
