/**
 * The two queues of ClientCnxn. A request stays in `outgoing` until it can be sent, and then in `pending` until its
 * reply arrives. Replies arrive in the order of the requests. When the connection is lost, all requests in both
 * queues fail. No request is sent twice.
 */
import {
  AUTH_XID,
  isSetWatches,
  SET_WATCHES_XID,
  type ReadRequest,
  type RequestBody,
} from '../client-packets.ts';
import type { ClientHost } from '../host.ts';
import type { ConnectionId } from '../ids.ts';
import type { Release } from '../release/release.ts';

/** Integer.MAX_VALUE − 1. The xid after it is 1. */
const LAST_XID = 2 ** 31 - 2;

/** The operation number of requests that do not come from the application. */
export const NO_OPERATION = 0;

/** ClientCnxn.Packet. */
export class QueuedRequest {
  readonly op: number;
  readonly body: RequestBody;
  /** The sync before a synced read. */
  readonly sync: QueuedRequest | undefined;
  /** 0 until the request is sent. */
  xid = 0;
  /** The error code of the reply. */
  err = 0;
  /** The application has its answer. An auth request is sent again all the same, on every new connection. */
  isAnswered = false;

  constructor(op: number, body: RequestBody, sync?: QueuedRequest) {
    this.op = op;
    this.body = body;
    this.sync = sync;
  }
}

export class RequestQueues {
  #outgoing: QueuedRequest[] = [];
  #pending: QueuedRequest[] = [];
  /** Auth requests without a reply on this connection. The server answers them in order, but before other requests. */
  #pendingAuths: QueuedRequest[] = [];
  readonly #release: Release;
  /** Never wraps around, unlike the xid that is computed from it. */
  #nextRequest: number;

  constructor(firstRequest: number, release: Release) {
    this.#nextRequest = firstRequest;
    this.#release = release;
  }

  /** Requests without a reply, oldest first. Those that are not sent yet have the xid 0. */
  get requests(): readonly QueuedRequest[] {
    return [...this.#pending, ...this.#outgoing];
  }

  /** Whether a request that was sent has no answer yet. */
  get isWaiting(): boolean {
    return this.#pending.length > 0;
  }

  add(op: number, body: RequestBody): QueuedRequest {
    const request = new QueuedRequest(op, body);
    this.#outgoing.push(request);
    return request;
  }

  /** Adds a read, and a sync of its path before it. */
  addSynced(op: number, body: ReadRequest): void {
    const sync = new QueuedRequest(NO_OPERATION, { op: 'sync', path: 'path' in body ? body.path : '/' });
    this.#outgoing.push(sync, new QueuedRequest(op, body, sync));
  }

  /** Adds a request to the front of the queue. */
  addFirst(request: QueuedRequest): void {
    this.#outgoing.unshift(request);
  }

  /**
   * ClientCnxnSocketNIO.doIO: assigns xids to the outgoing requests and sends them. Returns false if there are none.
   * Differs: setWatches keeps its xid −8, as in the C client. The NIO client replaces it with an ordinary xid.
   */
  write(host: ClientHost, connection: ConnectionId): boolean {
    if (this.#outgoing.length === 0) return false;
    for (const request of this.#outgoing) {
      const { body } = request;
      const isAuth = body.op === 'auth';
      if (isAuth) request.xid = AUTH_XID;
      else request.xid = isSetWatches(body) ? SET_WATCHES_XID : this.#takeXid();
      host.send(connection, { type: 'request', xid: request.xid, body });
      (isAuth ? this.#pendingAuths : this.#pending).push(request);
    }
    this.#outgoing = [];
    return true;
  }

  /** Removes and returns the request to which the next reply belongs. */
  takePending(): QueuedRequest | undefined {
    return this.#pending.shift();
  }

  /** Removes and returns the auth request to which the next reply to one belongs. */
  takePendingAuth(): QueuedRequest | undefined {
    return this.#pendingAuths.shift();
  }

  /**
   * ClientCnxn.cleanup: removes and returns all requests, beginning with those that were sent. Auth requests are not
   * lost, because the client sends them again.
   */
  drain(): readonly QueuedRequest[] {
    const lost = this.requests.filter(({ body }) => body.op !== 'auth');
    this.#pending = [];
    this.#pendingAuths = [];
    this.#outgoing = [];
    return lost;
  }

  /**
   * ClientCnxn.getXid. Negative xids are reserved. Before ZOOKEEPER-3253 was fixed, the counter could overflow into
   * them.
   */
  #takeXid(): number {
    const request = this.#nextRequest++;
    return this.#release.xidsReachReservedValues ? request | 0 : ((request - 1) % LAST_XID) + 1;
  }
}
