/**
 * The ZooKeeper handle and ClientCnxn: one session, with the requests of the application in order. SendThread
 * maintains the connection, and this class sends and receives the packets. The application gets answers, watch events
 * and session states through host.emit. Its paths are those of the servers, with any chroot. Left out: SASL, request
 * timeouts, and the `dns-srv://` connect strings of 3.10.0.
 */
import { assert } from '../assert.ts';
import {
  AUTH_XID,
  isRead,
  NO_PASSWORD,
  NOTIFICATION_XID,
  PING_XID,
  type Password,
  type ReplyBody,
  type RequestBody,
  type ServerPacket,
} from '../client-packets.ts';
import type { KeeperState } from '../client-events.ts';
import { DEFAULT_CONFIG } from '../config.ts';
import { ErrorCode } from '../errors.ts';
import type { ClientHost, ClientProcess, ResolvedAddress } from '../host.ts';
import { type ConnectionId, NO_SESSION, type SessionId } from '../ids.ts';
import type { Packet } from '../packets.ts';
import { DEFAULT_RELEASE } from '../release/release.ts';
import { frameLength } from '../wire/frame-length.ts';
import { NO_TXNS, type Zxid } from '../zxid.ts';
import type { ZooKeeperClientInit } from './client-init.ts';
import { CONNECTION_STATE_MANAGER, ConnectionStateManager } from './connection-state-manager.ts';
import { type ClientLibrary, longestReply } from './libraries/client-library.ts';
import { java } from './libraries/java.ts';
import type { WatchBatches } from './libraries/watch-batches.ts';
import { NO_OPERATION, QueuedRequest, RequestQueues } from './request-queues.ts';
import { SendThread, type SendThreadUser } from './send-thread.ts';
import type { KeptList } from './server-list.ts';
import { WatchRegistrations } from './watch-registrations.ts';
import { Reason } from '../reasons.ts';

export type ClientState = 'CONNECTING' | 'CONNECTED' | 'CLOSED';

/** A client as plain data. */
export interface ZooKeeperClientView {
  readonly state: ClientState;
  /** The address of the server to which it is connected, or tries to connect. */
  readonly server: string;
  readonly sessionId: SessionId;
  /** The zxid of the last reply that had one. */
  readonly lastZxid: Zxid;
  /** Requests without a reply, oldest first. The xid is 0 until the request is sent. */
  readonly requests: readonly { readonly xid: number; readonly body: RequestBody }[];
}

/** What the C client lets an application know of a handle. */
export interface HandleStatus {
  readonly phase: SendThread['phase'];
  /** Whether it has left its last server because that was silent. */
  readonly hasTimedOut: boolean;
  readonly grantedTimeoutMs: number;
  readonly passwd: Password;
}

type PacketOf<Type extends ServerPacket['type']> = Extract<ServerPacket, { type: Type }>;

export class ZooKeeperClient implements ClientProcess {
  readonly #host: ClientHost;
  readonly sessionTimeoutMs: number;
  readonly #syncsReads: boolean;
  /** How the client restores its watches on a new connection. Undefined if it doesn't restore them. */
  readonly #watchBatches: WatchBatches | undefined;
  readonly #canBeReadOnly: boolean;
  readonly #library: ClientLibrary;
  /** Only in Curator. */
  readonly #stateManager: ConnectionStateManager | undefined;
  readonly #sendThread: SendThread;
  readonly #queues: RequestQueues;
  readonly #watches: WatchRegistrations;
  /** ClientCnxn.authInfo: the auth requests of the application. Each new connection gets them again. */
  readonly #authInfo: QueuedRequest[] = [];
  /** ClientCnxnSocket.packetLen. */
  readonly #longestFrame: number;
  /** The application has closed the session, so new operations are refused. */
  #isClosing = false;
  /** A server has refused an identity, so the client is of no use any more. */
  #isRefused = false;
  #lastOperation: number;
  /** A session of a read-only server is of no use to other servers. */
  #seenRwServerBefore = false;
  #grantedTimeoutMs: number;
  #sessionId: SessionId = NO_SESSION;
  #passwd: Password = NO_PASSWORD;
  /** The zxid of the last reply that had one. Servers that are behind it refuse the client. */
  #lastZxid: Zxid = NO_TXNS;

  constructor(init: ZooKeeperClientInit) {
    this.#host = init.host;
    this.sessionTimeoutMs = init.sessionTimeoutMs;
    this.#syncsReads = init.reads === 'synced';
    this.#canBeReadOnly = init.canBeReadOnly ?? false;
    const { release = DEFAULT_RELEASE, library = java, juteMaxBuffer = DEFAULT_CONFIG.juteMaxBuffer } = init;
    this.#library = library;
    this.#watches = new WatchRegistrations(init.hasChroot === true && library.isJava ? release : undefined);
    if (library.givesUp === 'when it is disconnected')
      this.#stateManager = new ConnectionStateManager(init.host);
    this.#grantedTimeoutMs = init.sessionTimeoutMs;
    if (init.autoWatchReset !== false)
      this.#watchBatches = library.watchBatches?.(release, init.setWatchesLength);
    this.#longestFrame = longestReply(library, release, juteMaxBuffer, init.ownJuteMaxBuffer);
    this.#queues = new RequestQueues(init.firstXid ?? 1, release);
    this.#lastOperation = (init.firstOperation ?? 1) - 1;
    if (init.session !== undefined) {
      this.#sessionId = init.session.sessionId;
      this.#passwd = init.session.passwd;
      this.#seenRwServerBefore = true;
    }
    this.#sendThread = new SendThread(Object.assign({}, init, { release, library }), this.#sendThreadUser());
  }

  get state(): ClientState {
    if (this.#sendThread.phase === 'connected') return 'CONNECTED';
    return this.#sendThread.phase === 'closed' ? 'CLOSED' : 'CONNECTING';
  }

  get status(): HandleStatus {
    const { phase, hasTimedOut } = this.#sendThread;
    return { phase, hasTimedOut, grantedTimeoutMs: this.#grantedTimeoutMs, passwd: this.#passwd };
  }

  get view(): ZooKeeperClientView {
    return {
      state: this.state,
      server: this.#sendThread.server,
      sessionId: this.#sessionId,
      lastZxid: this.#lastZxid,
      requests: this.#queues.requests.map(({ xid, body }) => ({ xid, body })),
    };
  }

  /** Through which it uses its session. Undefined while it is not connected. */
  get connection(): ConnectionId | undefined {
    return this.#sendThread.phase === 'connected' ? this.#sendThread.connection : undefined;
  }

  /** Whether the application has closed it, or has not started it yet. */
  get isIdle(): boolean {
    return this.#isClosing || this.#sendThread.phase === 'idle';
  }

  /** False after close() and after the session has expired. New operations are then refused immediately. */
  get isOpen(): boolean {
    return !this.#isClosing && this.#sendThread.phase !== 'closed';
  }

  /** The number of operations that were submitted, including those before a restart of the application. */
  get operations(): number {
    return this.#lastOperation;
  }

  /** ZooKeeper.getSessionId and getSessionPasswd. Another client could use them to take over the session. */
  get session(): { readonly sessionId: SessionId; readonly passwd: Password } | undefined {
    if (this.#sessionId === NO_SESSION) return undefined;
    return { sessionId: this.#sessionId, passwd: this.#passwd };
  }

  /** The addresses with which its library opens the next session. Undefined if it looks the names up for that. */
  get keptList(): KeptList | undefined {
    return this.#sendThread.keptList;
  }

  start(): void {
    this.#sendThread.start();
  }

  /**
   * ClientCnxn.queuePacket. Returns the number of the operation. Exactly one `answered` event with this number
   * follows. If the client is not connected, the operation waits until the client has connected, or fails with the
   * next attempt to connect. An application with several handles numbers the operations itself.
   */
  submit(body: RequestBody, op = this.#lastOperation + 1): number {
    this.#lastOperation = op;
    this.#host.emit({ type: 'invoked', op, body });
    if (this.isOpen) this.#enqueue(op, body);
    else this.#emitAnswer(op, 0, this.#lossError(), NO_TXNS, undefined);
    return op;
  }

  /** The C client's cleanup_bufs also fails what a watcher submits while it is told of the lost connection. */
  submitLost(body: RequestBody, op: number): void {
    this.#lastOperation = op;
    this.#host.emit({ type: 'invoked', op, body });
    this.#emitAnswer(op, 0, ErrorCode.CONNECTIONLOSS, NO_TXNS, undefined);
  }

  #enqueue(op: number, body: RequestBody): void {
    if (body.op === 'closeSession') this.#isClosing = true;
    if (this.#syncsReads && isRead(body)) this.#queues.addSynced(op, body);
    else if (body.op === 'auth') this.#authInfo.push(this.#queues.add(op, body));
    else this.#queues.add(op, body);
    this.#sendThread.runOnce();
  }

  /** ZooKeeper.close. Without a connection, only the client is closed, and the session expires later. */
  close(): void {
    if (this.isOpen) this.submit({ op: 'closeSession' });
  }

  /** zookeeper_close without a connection: no server hears of it, and the session expires later. */
  abandon(): void {
    if (this.state === 'CLOSED') return;
    this.#isClosing = true;
    this.#end('Closed', Reason.ABANDONED);
  }

  updateServerList(servers: readonly string[]): void {
    this.#sendThread.updateServerList(servers);
  }

  onTimer(timer: string): void {
    if (timer === CONNECTION_STATE_MANAGER) this.#end('Expired', Reason.NOT_HEARD);
    else this.#sendThread.onTimer(timer);
  }

  onLookedUp(answer: readonly ResolvedAddress[]): void {
    this.#sendThread.onLookedUp(answer);
  }

  onConnected(connection: ConnectionId, server?: string): void {
    this.#sendThread.onConnected(connection, server);
  }

  onConnectFailed(connection: ConnectionId): void {
    this.#sendThread.onConnectFailed(connection);
  }

  onClosed(connection: ConnectionId): void {
    this.#sendThread.onClosed(connection);
  }

  onPacket(connection: ConnectionId, packet: Packet): void {
    if (packet.type === 'isroAnswer') return this.#sendThread.onIsroAnswer(connection, packet.answer);
    if (!this.#sendThread.heard(connection)) return;
    switch (packet.type) {
      case 'reply':
        if (frameLength(packet) > this.#longestFrame)
          return this.#sendThread.loseConnection(Reason.REPLY_TOO_LONG);
        this.#onReply(packet);
        break;
      case 'watcherEvent':
        this.#onWatcherEvent(packet);
        break;
      case 'connectResponse':
        this.#onConnectResponse(packet);
        break;
      default:
        assert(false, `a server sent its client ${packet.type}`);
    }
    this.#sendThread.runOnce();
  }

  /** SendThread.onConnected. */
  #onConnectResponse(response: PacketOf<'connectResponse'>): void {
    if (this.#sendThread.phase !== 'priming')
      return this.#sendThread.loseConnection('a second connect response');
    if (response.timeOut <= 0) return this.#end('Expired', 'the servers do not know the session any more');
    this.#sessionId = response.sessionId;
    this.#passwd = response.passwd;
    this.#grantedTimeoutMs = response.timeOut;
    const { readOnly = false } = response;
    this.#seenRwServerBefore ||= !readOnly;
    this.#sendThread.established(response.timeOut, readOnly);
    this.#emitState(readOnly ? 'ConnectedReadOnly' : 'SyncConnected', 'session established');
    // Java adds each request to the front of the queue, so they are sent in reverse order.
    if (this.#watchBatches !== undefined)
      for (const body of this.#watches.setWatchesRequests(this.#lastZxid, this.#watchBatches))
        this.#queues.addFirst(new QueuedRequest(NO_OPERATION, body));
    for (const request of this.#authInfo) this.#queues.addFirst(request);
  }

  /** SendThread.readResponse, NOTIFICATION_XID. An event does not change the last zxid. */
  #onWatcherEvent({ eventType, path, zxid }: PacketOf<'watcherEvent'>): void {
    const watches = this.#watches.materialize(eventType, path);
    this.#host.emit({ type: 'watchEvent', eventType, path, zxid, watches });
  }

  /** SendThread.readResponse. If a reply does not belong to the oldest request, the client gives up the connection. */
  #onReply(reply: PacketOf<'reply'>): void {
    if (reply.xid === PING_XID) return;
    if (reply.xid === AUTH_XID) return this.#onAuthReply(reply);
    if (reply.xid === NOTIFICATION_XID) return this.#sendThread.loseConnection('a notification that is none');
    const request = this.#queues.takePending();
    if (request === undefined) return this.#sendThread.loseConnection('a reply to nothing');
    if (request.xid !== reply.xid) {
      this.#answerLost(request);
      return this.#sendThread.loseConnection('xid out of order');
    }
    if (reply.zxid > 0) this.#lastZxid = reply.zxid;
    request.err = reply.err;
    this.#answer(request, reply.zxid, reply.body);
    if (request.body.op === 'closeSession') this.#end('Closed', 'closed by the application');
  }

  #onAuthReply({ err, zxid }: PacketOf<'reply'>): void {
    if (err === ErrorCode.AUTHFAILED) {
      this.#isRefused = true;
      return this.#end('AuthFailed', 'the server has refused an identity');
    }
    const request = this.#queues.takePendingAuth();
    if (request !== undefined) this.#answer(request, zxid, undefined);
  }

  #sendThreadUser(): SendThreadUser {
    return {
      hasSession: () => this.#sessionId !== NO_SESSION,
      onReached: (connection) => this.#sendConnectRequest(connection),
      writeOutgoing: (connection) => this.#queues.write(this.#host, connection),
      isWaiting: () => this.#queues.isWaiting,
      onDisconnected: (reason, wasConnected) => this.#onDisconnected(reason, wasConnected),
      onUnresolved: (isRefused) => this.#onUnresolved(isRefused),
      onAllTried: () => {
        if (this.#library.waitingRequestsFail === 'when all servers were tried') this.#loseRequests();
      },
      onExpired: (reason) => this.#end('Expired', reason),
    };
  }

  /** SendThread.primeConnection. Requests wait until the server has accepted the session. */
  #sendConnectRequest(connection: ConnectionId): void {
    this.#host.send(connection, {
      type: 'connectRequest',
      lastZxidSeen: this.#lastZxid,
      timeOut: this.sessionTimeoutMs,
      sessionId: this.#seenRwServerBefore ? this.#sessionId : NO_SESSION,
      passwd: this.#passwd,
      ...(this.#canBeReadOnly && { readOnly: true }),
    });
  }

  /**
   * SendThread.cleanAndNotifyState.
   * Differs: with the Java client, Disconnected is recorded after every failed attempt to connect. Java's EventThread
   * passes on only the first.
   */
  #onDisconnected(reason: string, wasConnected: boolean): void {
    if (wasConnected || this.#library.waitingRequestsFail === 'with each attempt') this.#loseRequests();
    if (wasConnected || this.#library.repeatsDisconnected) this.#emitState('Disconnected', reason);
    if (this.#isClosing) this.#end('Closed', Reason.CLOSED_OFFLINE);
    else this.#sendThread.connect();
  }

  /** Differs: an application that has got no client sees a lost connection here, and not an exception. */
  #onUnresolved(isRefused: boolean): void {
    if (isRefused) this.#loseRequests();
    if (isRefused) this.#emitState('Disconnected', Reason.NO_CLIENT);
    if (this.#isClosing) this.#end('Closed', Reason.CLOSED_OFFLINE);
  }

  /**
   * Ends the session and the client.
   * Differs: the application always gets the state before the errors of the lost requests. In Java this is so only if
   * a server has reported the expiry. If the client noticed it by its own clock, or if the application has closed the
   * session, the state comes last.
   */
  #end(state: 'Expired' | 'Closed' | 'AuthFailed', reason: string): void {
    this.#sendThread.stop();
    this.#emitState(state, reason);
    this.#loseRequests();
    for (const request of this.#authInfo) this.#answerLost(request);
  }

  #loseRequests(): void {
    for (const request of this.#queues.drain()) this.#answerLost(request);
  }

  /** ClientCnxn.conLossPacket. */
  #answerLost(request: QueuedRequest): void {
    request.err = this.#lossError();
    this.#answer(request, NO_TXNS, undefined);
  }

  #lossError(): number {
    if (this.#isRefused) return ErrorCode.AUTHFAILED;
    return this.state === 'CLOSED' ? ErrorCode.SESSIONEXPIRED : ErrorCode.CONNECTIONLOSS;
  }

  /** ClientCnxn.finishPacket. A synced read also fails if its sync has failed. */
  #answer(request: QueuedRequest, zxid: Zxid, body: ReplyBody | undefined): void {
    if (request.op === NO_OPERATION || request.isAnswered) return;
    request.isAnswered = true;
    request.err = this.#watches.onAnswer(request.body, request.err);
    const syncErr = request.sync?.err ?? ErrorCode.OK;
    if (syncErr === ErrorCode.OK) this.#emitAnswer(request.op, request.xid, request.err, zxid, body);
    else this.#emitAnswer(request.op, request.xid, syncErr, zxid, undefined);
  }

  #emitAnswer(op: number, xid: number, err: number, zxid: Zxid, body: ReplyBody | undefined): void {
    const sent = xid !== 0;
    this.#host.emit({ type: 'answered', op, xid, err, sent, zxid, sessionId: this.#sessionId, body });
  }

  #emitState(state: KeeperState, reason: string): void {
    const isConnected = state === 'SyncConnected' || state === 'ConnectedReadOnly';
    const server = isConnected ? this.#sendThread.server : '';
    if (this.#sessionId !== NO_SESSION) this.#stateManager?.onState(state, this.#grantedTimeoutMs);
    this.#host.emit({ type: 'keeperState', state, sessionId: this.#sessionId, server, reason });
  }
}
