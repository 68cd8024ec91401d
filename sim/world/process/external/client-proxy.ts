import type { KeeperState } from '../../../../protocol/client-events.ts';
import {
  AUTH_XID,
  type ClientPacket,
  isSetWatches,
  NO_PASSWORD,
  type OpName,
  type Password,
  PING_XID,
  type ReplyBody,
  type RequestBody,
  SET_WATCHES_XID,
  type ServerPacket,
} from '../../../../protocol/client-packets.ts';
import { WatchRegistrations } from '../../../../protocol/client/watch-registrations.ts';
import type { ClientState, ZooKeeperClientView } from '../../../../protocol/client/zookeeper-client.ts';
import { NO_TXN_ZXID } from '../../../../protocol/database/watch-manager.ts';
import { ErrorCode } from '../../../../protocol/errors.ts';
import type { ClientHost, ClientProcess } from '../../../../protocol/host.ts';
import { type ConnectionId, NO_SESSION, type SessionId } from '../../../../protocol/ids.ts';
import type { Handshake, Packet } from '../../../../protocol/packets.ts';
import { Reason } from '../../../../protocol/reasons.ts';
import { NO_TXNS, type Zxid } from '../../../../protocol/zxid.ts';
import { withBytes } from '../packet-bytes.ts';

export type ConnectPacket = ClientPacket & { readonly type: 'connectRequest' };
export type ClientRequest = ClientPacket & { readonly type: 'request' };
type ConnectResponse = ServerPacket & { readonly type: 'connectResponse' };
type Reply = ServerPacket & { readonly type: 'reply' };
type WatcherEvent = ServerPacket & { readonly type: 'watcherEvent' };

/** The client at the other end of the proxy. */
export interface ExternalPeer {
  onConnected?(): void;
  onPacket(packet: ServerPacket): void;
  onHandshake?(packet: Handshake): void;
  /** The server has closed the connection, or it broke or could not be opened. */
  onClosed(): void;
}

interface SentRequest {
  /** The number of the operation. Undefined for a request that the library sends without the application. */
  readonly op: number | undefined;
  /** The xid that the server knows. */
  readonly xid: number;
  /** The xid that the client has given the request, and expects in the reply. */
  readonly clientXid: number;
  readonly body: RequestBody;
}

interface Connection {
  readonly id: ConnectionId;
  readonly address: string;
  readonly peer: ExternalPeer;
  /** These packets are sent as soon as the connection is open. */
  readonly unsent: (ClientPacket | Handshake)[];
  isOpen: boolean;
}

/** In the simulation, only these requests have xids with a special meaning. */
const RESERVED_XIDS: Readonly<Partial<Record<OpName, number>>> = {
  ping: PING_XID,
  auth: AUTH_XID,
  setWatches: SET_WATCHES_XID,
  setWatches2: SET_WATCHES_XID,
};

/**
 * Passes packets between a client that is not simulated and the simulated servers. From the packets it derives the
 * events that the client's application sees. Checkers and reports need these events; the simulated client library emits
 * them itself, but a real one cannot.
 *
 * The proxy is in one of these states:
 * - CLOSED: it has no connection. It may still remember a session.
 * - CONNECTING: it has a connection, but no session is established on it.
 * - CONNECTED: a server has accepted the session on the connection.
 */
export class ClientProxy implements ClientProcess {
  readonly #host: ClientHost;
  #connection: Connection | undefined = undefined;
  #pending: SentRequest[] = [];
  /** The number of the client's last operation. */
  operations = 0;
  /** PERF: this is created on first use, because a served ensemble has thousands of proxies that are never used. */
  #registrations: WatchRegistrations | undefined = undefined;
  #isConnected = false;
  /** False before the client's first connection, and after the client has disconnected or closed its session. */
  isInUse = false;
  #response: ConnectResponse | undefined = undefined;
  #sessionId: SessionId = NO_SESSION;
  #passwd: Password = NO_PASSWORD;
  #lastZxid: Zxid = NO_TXNS;

  constructor(host: ClientHost) {
    this.#host = host;
  }

  /** Undefined if the client has had no session, or if its last session has ended. */
  get session(): { readonly sessionId: SessionId; readonly passwd: Password } | undefined {
    if (this.#sessionId === NO_SESSION) return undefined;
    return { sessionId: this.#sessionId, passwd: this.#passwd };
  }

  /** The connection through which the client uses its session. Undefined while the client is not connected. */
  get connection(): ConnectionId | undefined {
    return this.#isConnected ? this.#connection?.id : undefined;
  }

  get view(): ZooKeeperClientView {
    return {
      state: this.#state,
      server: this.#connection?.address ?? '',
      sessionId: this.#sessionId,
      lastZxid: this.#lastZxid,
      requests: this.#pending.flatMap(({ op, ...request }) => (op === undefined ? [] : [{ op, ...request }])),
    };
  }

  get #watches(): WatchRegistrations {
    return (this.#registrations ??= new WatchRegistrations());
  }

  get #state(): ClientState {
    if (this.#isConnected) return 'CONNECTED';
    return this.#connection === undefined ? 'CLOSED' : 'CONNECTING';
  }

  // ------------------------------------------------------------------------------- from the external client

  connect(id: ConnectionId, address: string, peer: ExternalPeer, timeoutMs: number): void {
    this.#connection = { id, address, peer, unsent: [], isOpen: false };
    this.isInUse = true;
    this.#host.connect(id, address, 'client', timeoutMs);
  }

  login(request: ConnectPacket): void {
    if (this.session !== undefined && request.sessionId !== this.#sessionId)
      this.#end('Closed', Reason.REPLACED);
    this.#transmit(request);
  }

  forgetSession(): void {
    if (this.session !== undefined) this.#end('Expired', Reason.NOT_BACK);
  }

  /**
   * Sends a request with `unusedXid` instead of the client's xid, because checkers tell requests apart by session and
   * xid, and kazoo begins again at 1 on each connection.
   */
  send({ body, xid: clientXid }: ClientRequest, unusedXid: number, records?: Uint8Array): void {
    if (this.#connection === undefined) return;
    const xid = RESERVED_XIDS[body.op] ?? unusedXid;
    this.#pending.push({ op: this.#invoke(body), xid, clientXid, body });
    this.#transmit(
      withBytes({ type: 'request', xid, body, ...(clientXid === 0 && { hadXidZero: true }) }, records),
    );
  }

  sendHandshake(packet: Handshake): void {
    this.#transmit(packet);
  }

  #transmit(packet: ClientPacket | Handshake): void {
    const connection = this.#connection;
    if (connection?.isOpen === true) this.#host.send(connection.id, packet);
    else connection?.unsent.push(packet);
  }

  #invoke(body: RequestBody): number | undefined {
    if (body.op === 'ping' || isSetWatches(body)) return undefined;
    const op = ++this.operations;
    this.#host.emit({ type: 'invoked', op, body });
    return op;
  }

  /** Answers an operation that the servers do not have, and hangs up (UnimplementedRequestProcessor). */
  refuse(xid: number): void {
    this.#connection?.peer.onPacket({ type: 'reply', xid, zxid: NO_TXN_ZXID, err: ErrorCode.UNIMPLEMENTED });
    this.disconnect();
  }

  /**
   * Answers a createSession, which only servers send. ZooKeeper sends another connect response to a client that does.
   * Differs: ZooKeeper also commits a txn, in which a client could give its session any timeout.
   */
  repeatConnectResponse(): void {
    if (this.#response !== undefined) this.#connection?.peer.onPacket(this.#response);
  }

  disconnect(): void {
    this.isInUse = false;
    if (this.#connection === undefined) return;
    const { id, peer } = this.#connection;
    this.#host.close(id);
    this.#lose();
    peer.onClosed();
  }

  // ------------------------------------------------------------------------------- from the simulated server

  onConnected(id: ConnectionId): void {
    const connection = this.#connection;
    if (connection?.id !== id) return this.#host.close(id);
    connection.isOpen = true;
    for (const packet of connection.unsent.splice(0)) this.#host.send(id, packet);
    connection.peer.onConnected?.();
  }

  onConnectFailed(id: ConnectionId): void {
    this.onClosed(id);
  }

  onClosed(id: ConnectionId): void {
    if (this.#connection?.id !== id) return;
    const { peer } = this.#connection;
    this.#lose();
    peer.onClosed();
  }

  onPacket(id: ConnectionId, packet: Packet): void {
    if (this.#connection?.id !== id) return;
    const { peer, address } = this.#connection;
    switch (packet.type) {
      case 'connectResponse':
        this.#onConnectResponse(packet, address);
        return peer.onPacket(packet);
      case 'watcherEvent':
        this.#onWatcherEvent(packet);
        return peer.onPacket(packet);
      case 'reply': {
        // The packet is copied only if its xid changes, because a copy would lose its TLS bytes in `BYTES_OF`.
        const xid = this.#onReply(packet);
        return peer.onPacket(xid === packet.xid ? packet : { ...packet, xid });
      }
      case 'handshake':
        return peer.onHandshake?.(packet);
      default:
    }
  }

  onTimer(): void {
    // The proxy sets no timers, because the external client has its own.
  }

  #onConnectResponse(response: ConnectResponse, address: string): void {
    const { timeOut, sessionId, passwd, readOnly } = response;
    this.#response = response;
    if (timeOut <= 0) return this.#end('Expired', 'the servers do not know the session any more');
    if (sessionId !== this.#sessionId) this.#registrations = undefined;
    this.#sessionId = sessionId;
    this.#passwd = passwd;
    this.#isConnected = true;
    this.#emitState(
      readOnly === true ? 'ConnectedReadOnly' : 'SyncConnected',
      'session established',
      address,
    );
  }

  #onWatcherEvent({ eventType, path, zxid }: WatcherEvent): void {
    const watches = this.#watches.materialize(eventType, path);
    this.#host.emit({ type: 'watchEvent', eventType, path, zxid, watches });
  }

  /** Returns the xid that the client expects. */
  #onReply({ xid, zxid, err, body }: Reply): number {
    // The reply is for the oldest request, unless it overtakes others, as replies to auth requests do.
    const index = this.#pending.findIndex((request) => request.xid === xid);
    const [request] = index < 0 ? [] : this.#pending.splice(index, 1);
    if (request === undefined) return xid;
    if (zxid > 0) this.#lastZxid = zxid;
    this.#answer(request, err, zxid, body);
    if (request.body.op === 'closeSession') {
      this.isInUse = false;
      this.#end('Closed', 'closed by the application');
    }
    // FinalRequestProcessor answers each ping with PING_XID, whatever xid the ping had.
    return request.body.op === 'ping' ? PING_XID : request.clientXid;
  }

  // ------------------------------------------------------------------------------------- ends

  #lose(): void {
    this.#connection = undefined;
    this.#failPending(ErrorCode.CONNECTIONLOSS);
    if (this.#isConnected) this.#emitState('Disconnected', 'the connection is lost', '');
    this.#isConnected = false;
  }

  #end(state: 'Expired' | 'Closed', reason: string): void {
    this.#failPending(ErrorCode.SESSIONEXPIRED);
    this.#isConnected = false;
    this.#emitState(state, reason, '');
    this.#sessionId = NO_SESSION;
  }

  /** Fails all requests that have no reply. They may or may not take effect. */
  #failPending(err: number): void {
    const lost = this.#pending;
    this.#pending = [];
    for (const request of lost) this.#answer(request, err, NO_TXNS, undefined);
  }

  #answer(request: SentRequest, replyErr: number, zxid: Zxid, body: ReplyBody | undefined): void {
    const { op, xid } = request;
    if (op === undefined) return;
    const err = this.#watches.onAnswer(request.body, replyErr);
    this.#host.emit({ type: 'answered', op, xid, err, sent: true, zxid, sessionId: this.#sessionId, body });
  }

  #emitState(state: KeeperState, reason: string, server: string): void {
    this.#host.emit({ type: 'keeperState', state, sessionId: this.#sessionId, server, reason });
  }
}
