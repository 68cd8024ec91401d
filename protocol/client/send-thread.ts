/**
 * ClientCnxn.SendThread: keeps the client connected to some server, by the rules of its library. It does not know what
 * is sent on the connection.
 * Like the thread, it is always in one phase of a loop, and its only timer says when it continues. Its user decides
 * what to do when a connection is established or lost, and when the session has expired.
 */
import { assert } from '../assert.ts';
import { type ClientPacket, PING_XID } from '../client-packets.ts';
import type { ClientHost, RandomSource, ResolvedAddress } from '../host.ts';
import { type ConnectionId, connectionId } from '../ids.ts';
import type { Release } from '../release/release.ts';
import type { ConnectionTiming } from './connection-timing.ts';
import type { ClientLibrary } from './libraries/client-library.ts';
import { ReadWriteSearch } from './read-write-search.ts';
import { type KeptList, ServerList, type ServerListInit } from './server-list.ts';
import { SEND_THREAD, WakeTimer } from './wake-timer.ts';
import { Reason } from '../reasons.ts';

const PING: ClientPacket = { type: 'request', xid: PING_XID, body: { op: 'ping' } };

export interface SendThreadInit extends ServerListInit {
  /** The timeout that the client asks for, ms. The server limits it. */
  readonly sessionTimeoutMs: number;
  /** ZooKeeperBuilder.withNewSessionTimeout: how long the client tries to get a session, ms. For ever if absent. */
  readonly newSessionTimeoutMs?: number | undefined;
}

export interface SendThreadUser {
  /** Only a client with a session can expire. Without one, the thread tries to connect until newSessionTimeout. */
  hasSession(): boolean;
  /** primeConnection: the client is connected to a server, and must send its connect request. */
  onReached(connection: ConnectionId): void;
  /** Sends all outgoing requests. Returns false if there are none. */
  writeOutgoing(connection: ConnectionId): boolean;
  /** Whether a request that was sent has no answer yet. */
  isWaiting(): boolean;
  /**
   * cleanAndNotifyState: the connection is lost, or could not be made. The user then calls connect() or stop().
   */
  onDisconnected(reason: string, wasConnected: boolean): void;
  /** A lookup has left the client without a server. With `isRefused`, the application has got no client at all. */
  onUnresolved(isRefused: boolean): void;
  /** All servers were tried, and the client pauses before it begins again. */
  onAllTried(): void;
  /** The client has not heard from a server for 4/3 of its session timeout. The user then calls stop(). */
  onExpired(reason: string): void;
}

type Phase =
  /** Not started yet. */
  | 'idle'
  /** Asleep before it connects. */
  | 'resting'
  /** Waits for the TCP connection. */
  | 'dialling'
  /** Waits for the reply to its connect request. */
  | 'priming'
  | 'connected'
  /** Asleep after it has lost its connection. */
  | 'cleanup'
  | 'closed';

export class SendThread {
  readonly #host: ClientHost;
  readonly #random: RandomSource;
  readonly #user: SendThreadUser;
  readonly #library: ClientLibrary;
  readonly #release: Release;
  readonly #newSessionTimeoutMs: number | undefined;
  readonly #servers: ServerList;
  readonly #timing: ConnectionTiming;
  readonly #timer: WakeTimer;
  #phase: Phase = 'idle';
  /** Defined while dialling, priming or connected. */
  #connection: ConnectionId | undefined;
  #lastDialled = 0;
  /** What the attempt waits for, if not for a server: a lookup, or the failure that follows one without a result. */
  #lookup: 'pending' | 'failed' | undefined;
  #server = '';
  #lossReason = '';
  /** Whether it has left its last server because that was silent. */
  hasTimedOut = false;
  #wasConnected = false;
  #hasReachedServer = false;
  /** Undefined until the client is connected to a read-only server. */
  #search: ReadWriteSearch | undefined;
  #isReadOnly = false;
  /** The result of the search, or the server to which a lookup moves the client. It connects to this one next. */
  #chosen: string | undefined;

  constructor(
    init: SendThreadInit & { readonly library: ClientLibrary; readonly release: Release },
    user: SendThreadUser,
  ) {
    this.#host = init.host;
    this.#random = init.random;
    this.#user = user;
    this.#library = init.library;
    this.#release = init.release;
    this.#newSessionTimeoutMs = init.newSessionTimeoutMs;
    this.#servers = new ServerList(init);
    this.#timing = init.library.timing(init.sessionTimeoutMs, this.#servers.size, init.random);
    this.#timer = new WakeTimer(init.host);
  }

  get phase(): Phase {
    return this.#phase;
  }

  get connection(): ConnectionId | undefined {
    return this.#connection;
  }

  /** The address of the server to which the client is connected, or tries to connect. */
  get server(): string {
    return this.#server;
  }

  get keptList(): KeptList | undefined {
    return this.#servers.keptList;
  }

  start(): void {
    assert(this.#phase === 'idle', 'the client has been started before');
    this.#timing.heard(this.#host.elapsedMs);
    this.connect();
  }

  /** HostProvider.next and startConnect. Their two sleeps are one here. */
  connect(): void {
    const found = this.#chosen;
    this.#chosen = undefined;
    const { address, spinDelayMs } =
      found === undefined
        ? this.#servers.next(this.#timing.sessionTimeoutMs)
        : { address: found, spinDelayMs: 0 };
    if (spinDelayMs > 0) this.#user.onAllTried();
    this.#server = address;
    this.#phase = 'resting';
    const { maxConnectDelayMs } = this.#library;
    const delays = this.#hasReachedServer && maxConnectDelayMs > 0;
    const restMs = spinDelayMs + (delays ? this.#random.int(maxConnectDelayMs) : 0);
    if (restMs === 0) this.#dial();
    else this.#timer.wakeAt(this.#host.elapsedMs + restMs);
  }

  /** ZooKeeper.updateServerList. Left out: the chance that it leaves a server of the new list, to spread the load. */
  updateServerList(servers: readonly string[]): void {
    this.#servers.replace(servers);
    if (servers.includes(this.#server)) return;
    if (this.#connection !== undefined) this.loseConnection('its server is not in the new list');
    else this.#server = this.#servers.next(this.#timing.sessionTimeoutMs).address;
  }

  #dial(): void {
    if (this.#hasExpired()) return this.#expire();
    if (this.#servers.lookUpBeforeAttempt()) this.#lookup = 'pending';
    else this.#open(this.#server, this.#servers.ipOf(this.#server));
  }

  #open(address: string, ip: ResolvedAddress['ip']): void {
    this.#lookup = ip === 'unresolved' ? 'failed' : undefined;
    this.#phase = 'dialling';
    this.#timing.dialled(this.#host.elapsedMs);
    this.#connection = connectionId(++this.#lastDialled);
    this.#host.connect(this.#connection, address, 'client', this.#timing.connectTimeoutMs, ip);
  }

  /**
   * A name that leaves the client without a server is dialled and fails at once, so that the trace shows it.
   * Differs: a C client that leaves its server for other addresses reports a lost connection. update_addrs only closes
   * the socket. If no name resolves, it keeps the socket, but no longer serves it.
   */
  onLookedUp(answer: readonly ResolvedAddress[]): void {
    if (this.#phase === 'closed') return;
    const ip = this.#servers.ipOf(this.#server);
    const result = this.#servers.onLookedUp(answer, this.#server, this.#timing.sessionTimeoutMs);
    this.#timing.hosts = this.#servers.size;
    const server = 'server' in result ? result.server : undefined;
    if (this.#connection === undefined) {
      this.#server = server ?? this.#server;
      if (this.#lookup !== 'pending') return;
      if ('unresolved' in result) return this.#open(result.unresolved, 'unresolved');
      return this.#open(result.server, this.#servers.ipOf(result.server));
    }
    if (!this.#servers.followsLookups || (server === this.#server && this.#servers.ipOf(server) === ip))
      return;
    this.#chosen = server;
    this.loseConnection(Reason.OTHER_ADDRESSES);
  }

  #afterFailedLookup(): void {
    this.#phase = 'resting';
    this.#timer.wakeAt(
      this.#host.elapsedMs + this.#servers.pauseAfterFailedLookup(this.#timing.sessionTimeoutMs),
    );
    this.#user.onUnresolved(this.#servers.isRefused);
  }

  onConnected(connection: ConnectionId, server = this.#server): void {
    this.#search?.onConnected(connection);
    if (connection !== this.#connection) return;
    assert(this.#phase === 'dialling', 'the client is connected although it was not dialling');
    this.#server = server;
    this.#hasReachedServer = true;
    this.#phase = 'priming';
    this.#timing.reached(this.#host.elapsedMs);
    this.#user.onReached(connection);
    this.runOnce();
  }

  /** SendThread.onConnected: a server has accepted the session with this timeout, ms. */
  established(negotiatedTimeoutMs: number, isReadOnly: boolean): void {
    assert(this.#phase === 'priming', 'the client has a session although it did not ask for one');
    this.#timing.negotiated(negotiatedTimeoutMs);
    this.#timing.established(this.#host.elapsedMs);
    this.#servers.onConnected();
    this.#phase = 'connected';
    this.#isReadOnly = isReadOnly;
    if (isReadOnly) this.#search ??= new ReadWriteSearch(this.#host);
  }

  /** Notes that the server is alive. Returns false if this is not the current connection. */
  heard(connection: ConnectionId): boolean {
    if (connection !== this.#connection) return false;
    this.#timing.heard(this.#host.elapsedMs);
    return true;
  }

  /**
   * One iteration of the loop in SendThread.run while there is a connection: checks the timeouts, sends outgoing
   * requests, and pings if necessary. Then it sleeps until the next timeout. It must be called after every event that
   * may change the result.
   */
  runOnce(): void {
    const connection = this.#connection;
    if (connection === undefined || this.#lookup === 'failed') return;
    this.#servers.lookUpWhileAwake();
    if (this.#phase === 'dialling') return;
    const now = this.#host.elapsedMs;
    if (this.#hasExpired()) return this.#expire();
    const isConnected = this.#phase === 'connected';
    const leftMs = isConnected ? this.#timing.readLeftMs(now) : this.#timing.connectLeftMs(now);
    if (leftMs <= 0) return this.loseConnection(Reason.SERVER_SILENT, true);
    if (isConnected) this.#write(connection, now);
    const wakeMs = isConnected ? Math.min(leftMs, this.#pingLeftMs(now), this.#searchLeftMs()) : leftMs;
    this.#timer.wakeAt(now + wakeMs);
  }

  /** If the client is connected to a read-only server, looks for a better one. */
  #searchLeftMs(): number {
    if (this.#search === undefined || !this.#isReadOnly) return Infinity;
    return this.#search.run(() => {
      const { address } = this.#servers.next(this.#timing.sessionTimeoutMs);
      return { connection: connectionId(++this.#lastDialled), address, ip: this.#servers.ipOf(address) };
    });
  }

  onIsroAnswer(connection: ConnectionId, answer: string): void {
    this.#chosen = this.#search?.onAnswer(connection, answer);
    if (this.#chosen === undefined) this.runOnce();
    else this.loseConnection('there is a read-write server');
  }

  #write(connection: ConnectionId, now: number): void {
    if (this.#user.writeOutgoing(connection)) this.#timing.sent(now);
    if (this.#pingLeftMs(now) > 0) return;
    this.#host.send(connection, PING);
    this.#timing.pinged(now);
  }

  #pingLeftMs(now: number): number {
    const mayPing = this.#library.pingsWhileWaiting || !this.#user.isWaiting();
    return mayPing ? this.#timing.pingLeftMs(now) : Infinity;
  }

  onTimer(timer: string): void {
    assert(timer === SEND_THREAD, () => `a client has no timer ${timer}`);
    if (!this.#timer.onRing()) return;
    if (this.#phase === 'resting') this.#dial();
    else if (this.#phase === 'cleanup') this.#user.onDisconnected(this.#lossReason, this.#wasConnected);
    else this.runOnce();
  }

  onConnectFailed(connection: ConnectionId): void {
    this.#search?.onClosed(connection);
    if (connection !== this.#connection) return;
    this.#connection = undefined;
    if (this.#hasExpired()) this.#expire();
    else if (this.#lookup === 'failed') this.#afterFailedLookup();
    else this.loseConnection('could not connect', this.#timing.connectLeftMs(this.#host.elapsedMs) <= 0);
  }

  /** The connection is broken, or the server has closed it. A server that refuses a client gives no other sign. */
  onClosed(connection: ConnectionId): void {
    this.#search?.onClosed(connection);
    if (connection !== this.#connection) return;
    this.#connection = undefined;
    this.loseConnection(Reason.CONNECTION_CLOSED);
  }

  /** The catch block in SendThread.run: closes the socket, and calls onDisconnected a little later. */
  loseConnection(reason: string, hasTimedOut = false): void {
    this.hasTimedOut = hasTimedOut;
    this.#closeConnection();
    this.#wasConnected = this.#phase === 'connected';
    this.#phase = 'cleanup';
    this.#lossReason = reason;
    this.#timer.wakeAt(this.#host.elapsedMs + this.#library.cleanupDelayMs);
  }

  /** Ends the loop, because the session is over. */
  stop(): void {
    this.#closeConnection();
    this.#phase = 'closed';
    this.#timer.cancel();
  }

  #closeConnection(): void {
    this.#search?.stop();
    if (this.#connection !== undefined) this.#host.close(this.#connection);
    this.#connection = undefined;
  }

  /** A TCP connection to a server counts as having heard from it, even if the server refuses the client afterwards. */
  #hasExpired(): boolean {
    const { clientsNeverGiveUp, clientsGiveUpBeforeTheyBegin } = this.#release;
    const newMs = this.#user.hasSession() ? undefined : this.#newSessionTimeoutMs;
    // 0 stands for the limit of a client that has a session (ZOOKEEPER-4923).
    if (newMs === 0) return this.#timing.expirationLeftMs(this.#host.elapsedMs) <= 0;
    if (newMs !== undefined) return this.#timing.idleRecvMs(this.#host.elapsedMs) >= newMs;
    if (this.#library.givesUp === 'never' || clientsNeverGiveUp) return false;
    if (!this.#user.hasSession() && !clientsGiveUpBeforeTheyBegin) return false;
    return this.#timing.expirationLeftMs(this.#host.elapsedMs) <= 0;
  }

  #expire(): void {
    this.#user.onExpired(Reason.NOT_HEARD);
  }
}
