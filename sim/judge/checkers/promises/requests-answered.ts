import {
  AUTH_XID,
  isRead,
  isSetWatches,
  PING_XID,
  type ReplyBody,
  type RequestBody,
  SET_WATCHES_XID,
} from '../../../../protocol/client-packets.ts';
import { isSessionOver, type KeeperState } from '../../../../protocol/client-events.ts';
import { ErrorCode } from '../../../../protocol/errors.ts';
import { NO_SESSION, type SessionId } from '../../../../protocol/ids.ts';
import { NO_TXNS } from '../../../../protocol/zxid.ts';
import type { Micros } from '../../../kernel/time.ts';
import { libraryOf } from '../../../model/plan/client-plan.ts';
import { isClient, type Party } from '../../../model/trace/party.ts';
import type { EventOf } from '../../../model/trace/trace-events.ts';
import { type EventHandlers, PromiseChecker, type Scope } from '../checker.ts';
import { isConnected, isLaterXid, type Operation, type UnansweredOperation } from '../state/client-record.ts';
import { ErrorCodes } from './requests/error-codes.ts';
import { Identities } from './requests/identities.ts';
import * as rules from './requests-answered.rules.ts';

/**
 * Promise: every request on an open connection is answered once and in order, and a client whose session is alive makes
 * progress. Operations that fail, or were never sent, also complete in order, and their error says whether the session
 * has ended. An answer has only an error code that the server or the client library has a reason to give. A server
 * accepts valid credentials and refuses invalid ones, and whoAmI returns the identities of the connection.
 * Source: ClientCnxn: replies come in the order of the requests. FinalRequestProcessor: after SESSIONMOVED the
 * server closes the connection; otherwise client and leader might never agree on which server has the session.
 * Reads: requests and replies between clients and servers, answers to applications, and the state of connections.
 * Cost: one look at most packets, one map entry per outstanding request.
 *
 * There is no time limit that could be too short. A connected client pings, and the reply to a later ping, or to any
 * later request, proves that the request should have been answered. A client that gets no replies at all closes the
 * connection itself.
 * Allowed: when a connection ends, the server does not answer its outstanding requests.
 * A client that is being closed refuses new operations at once, and so does the C client while it reports a lost
 * connection. The answer to auth overtakes others, and so does UNIMPLEMENTED, after which the server closes the
 * connection (ZooKeeperServer.submitRequestNow).
 * Not looked at:
 * - How long an answer takes.
 * - Whether pings and connect requests are answered.
 * - The answers to auth and whoAmI, in runs with TLS or SASL for clients.
 * - The IP address that whoAmI returns, with real servers or real clients.
 * Planted defects: 'lost reply', 'operation forgotten', 'unsent operations fail first'.
 */
export class RequestsAnswered extends PromiseChecker {
  readonly name = 'requests-answered';
  readonly handlers: EventHandlers = {
    parts: [ErrorCodes, Identities].map((Part) => new Part(this.context, this.expect).handlers),
    packets: ['request', 'reply', 'connectResponse'],
    delivered: (party, { from, connection, packet }) => {
      if (packet.type === 'connectResponse') this.#connections.set(party, connection);
      else if (packet.type === 'reply') {
        if (packet.err === ErrorCode.SESSIONEXPIRED) this.#refusedAt.set(party, this.now);
        const requests = this.#connected.get(party);
        if (requests !== undefined && packet.err !== ErrorCode.UNIMPLEMENTED)
          this.#onReply(party, requests, packet.xid);
      } else if (packet.type === 'request' && isAnsweredInOrder(packet.body)) {
        if (connection >= (this.#connections.get(from) ?? 0))
          this.#connected.get(from)?.onRequest(this.now, party, packet.xid, packet.body);
      }
    },
    invoked: (client, { body }) => {
      if (body.op === 'closeSession') this.#closing.add(client);
    },
    answered: (client, event) => this.#onAnswered(client, event),
    keeperState: (client, { state, sessionId }) => {
      if (isConnected(state)) {
        this.#connected.set(client, new OutstandingRequests(this.#disconnected.get(client)));
        return;
      }
      if (state === 'Disconnected') this.#checkAllFailed(client);
      this.#onDisconnected(client);
      if (!isSessionOver(state)) return;
      this.#closing.delete(client);
      this.#sessionEnds.set(client, { at: this.now, turn: this.context.clients.turn, sessionId, state });
      // The next session may begin with the first xid again, because user code can open a simulated handle.
      this.#disconnected.delete(client);
    },
    crashed: (party) => {
      if (isClient(party)) this.#onCrashed(party);
    },
  };
  /** The requests on the connection of each connected client. */
  readonly #connected = new Map<Party, OutstandingRequests>();
  /** The last connection of clients that are disconnected. */
  readonly #disconnected = new Map<Party, OutstandingRequests>();
  /** The connection on which each client has got its session. Requests from its older ones may still arrive. */
  readonly #connections = new Map<Party, number>();
  /** Clients that have been asked to close their session. */
  readonly #closing = new Set<Party>();
  /** When a server last told each client SESSIONEXPIRED in a reply. */
  readonly #refusedAt = new Map<Party, Micros>();
  /** When each client last crashed, on the logical clock `ClientRecord.turn`. */
  readonly #crashes = new Map<Party, number>();
  /** How many operations of crashed clients (ClientRecord.abandoned) `#onCrashed` has already seen. */
  #abandoned = 0;
  /** For each client, the last answered operation. Answers that may overtake others, as for auth, are left out. */
  readonly #lastAnswered = new Map<Party, number>();
  /** For each client, the last operation that a server has answered. */
  readonly #lastReplied = new Map<Party, number>();
  /** Clients that got SESSIONMOVED on their current connection. */
  readonly #moved = new Map<Party, rules.SessionMove>();
  /** When the last session of each client ended, in virtual time and on the logical clock `ClientRecord.turn`. */
  readonly #sessionEnds = new Map<Party, SessionEnd>();
  /** The library of these clients sends a sync of its own before each read. */
  readonly #syncing = this.context.clientsWith(({ reads }) => reads === 'synced');
  readonly #failingWithEachAttempt = this.context.clientsWith(
    (client) => libraryOf(client).waitingRequestsFail === 'with each attempt',
  );
  readonly #stopping = this.context.clientsWith(({ afterExpiry }) => afterExpiry === 'stop');

  /** When its session ends, a client must get an answer to all its operations. */
  override finish(): void {
    const open = this.context.clients.unanswered();
    for (const [client, end] of this.#sessionEnds) this.#checkAllAnswered(client, end, open);
    for (const { operation } of open) this.#checkNotForgotten(operation);
  }

  #checkAllAnswered(
    client: Party,
    { at, turn, state }: SessionEnd,
    open: readonly UnansweredOperation[],
  ): void {
    const from = this.#crashes.get(client) ?? 0;
    const until = this.#isLastHandle(client, state) ? Infinity : turn;
    const unanswered = open.filter(
      ({ operation: one }) => one.client === client && from < one.turn && one.turn <= until,
    ).length;
    this.expect(unanswered === 0, () => [
      { from: at, parties: [client] },
      rules.unansweredAtSessionEnd.with({ client, endedAt: at, unanswered }),
    ]);
  }

  /** Whether no handle follows the ended one, which refuses all later operations at once (ClientCnxn.queuePacket). */
  #isLastHandle(client: Party, state: KeeperState): boolean {
    const hasNextSession = this.#connected.has(client) || this.#disconnected.has(client);
    if (hasNextSession || this.#hasOwnHandles(client)) return false;
    return state !== 'Expired' || this.#stopping.has(client);
  }

  /** No later operation may have an answer. An auth outlives its connection, so only a later server reply counts. */
  #checkNotForgotten(operation: Operation): void {
    const { client, op, body, turn, invokedAt } = operation;
    if (turn <= (this.#crashes.get(client) ?? 0)) return;
    const last = (body.op === 'auth' ? this.#lastReplied : this.#lastAnswered).get(client) ?? 0;
    this.expect(op > last, () => [
      { from: invokedAt, parties: [client], operations: [operation] },
      rules.operationForgotten.with({ operation, later: last }),
    ]);
  }

  /** ClientCnxn.cleanup fails all requests before Disconnected is reported. Those invoked just now may be retries. */
  #checkAllFailed(client: Party): void {
    const operation = this.context.clients.oldestOpen(client);
    if (operation === undefined || operation.invokedAt === this.now || this.#hasOwnHandles(client)) return;
    if (this.#connected.has(client) || this.#failingWithEachAttempt.has(client))
      this.fail(
        { from: operation.invokedAt, parties: [client], operations: [operation] },
        rules.unansweredAtDisconnection.with({ operation }),
      );
  }

  /** User code may open more handles, and may continue a session with one of them. */
  #hasOwnHandles(client: Party): boolean {
    return this.context.hasCode(client) || this.context.isExternal(client);
  }

  #onReply(client: Party, requests: OutstandingRequests, xid: number): void {
    const move = this.#takeMove(client);
    if (move !== undefined) this.fail(scopeOf(move), rules.replyAfterMove.with({ move, xid }));
    if (xid > 0 && requests.isDone(xid))
      return this.fail({ parties: [client] }, rules.secondReply.with({ client, xid }));
    const skipped = requests.onReply(xid);
    if (skipped === undefined) this.pass();
    else this.#onSkipped(client, skipped, xid);
    // The application does not hear of the sync that its library sends before a read.
    if (this.#syncing.has(client) && requests.isSync(xid)) requests.finish(xid);
  }

  #onSkipped(client: Party, request: OutstandingRequest, replyXid: number): void {
    const { body, server, at: from } = request;
    this.fail(
      { from, parties: [client, server], ...('path' in body && { paths: [body.path] }) },
      rules.requestSkipped.with({ client, request, replyXid }),
    );
  }

  #onAnswered(client: Party, event: EventOf<'answered'>): void {
    const operation = this.context.clients.answered;
    if (operation === undefined)
      return this.fail(
        { operations: [{ client, op: event.op }] },
        rules.answerWithoutOperation.with({ client, op: event.op, err: event.err }),
      );
    if (operation.body.op === 'auth') return;
    if (event.sent || !this.#isRefusedAtOnce(operation)) this.#checkOrder(operation);
    if (event.sent) this.#connected.get(client)?.finish(event.xid);
    if (event.zxid === NO_TXNS) return this.#checkSessionEnd(operation, event);
    this.#lastReplied.set(client, operation.op);
    const move = this.#takeMove(client);
    if (move !== undefined)
      this.fail(scopeOf(move), rules.answerAfterMove.with({ move, operation, err: event.err }));
    if (event.err === ErrorCode.SESSIONMOVED || hasMovedResult(event.body))
      this.#moved.set(client, { at: this.now, operation });
  }

  #isRefusedAtOnce({ client, invokedAt }: Operation): boolean {
    return invokedAt === this.now && (this.#closing.has(client) || this.context.hasCode(client));
  }

  /**
   * Checks that an error says rightly whether the session has ended (ClientCnxn.conLossPacket): applications retry
   * after CONNECTIONLOSS, and give up ephemerals after SESSIONEXPIRED. A synced read may fail with its sync's error.
   */
  #checkSessionEnd(operation: Operation, { err, sessionId }: EventOf<'answered'>): void {
    const { client } = operation;
    if (err !== ErrorCode.CONNECTIONLOSS && err !== ErrorCode.SESSIONEXPIRED) return;
    if (this.#hasOwnHandles(client)) return;
    // Two handles that never had a session cannot be told apart.
    if (sessionId === NO_SESSION && err === ErrorCode.CONNECTIONLOSS) return;
    const end = this.#sessionEnds.get(client);
    const hasEnded = end?.sessionId === sessionId;
    const since = this.#syncing.has(client) && isRead(operation.body) ? operation.invokedAt : this.now;
    const isFromServer = (this.#refusedAt.get(client) ?? -Infinity) >= since;
    this.expect(
      err === ErrorCode.CONNECTIONLOSS ? !hasEnded || end.state !== 'Expired' : hasEnded || isFromServer,
      () => [
        { sessions: [sessionId], parties: [client], operations: [operation] },
        rules.errorAgainstSession.with({ operation, err, sessionId, hasEnded }),
      ],
    );
  }

  #checkOrder(operation: Operation): void {
    const { client, op, invokedAt } = operation;
    const last = this.#lastAnswered.get(client) ?? 0;
    this.expect(op > last, () => [
      { from: invokedAt, operations: [last, op].map((each) => ({ client, op: each })) },
      rules.answeredOutOfOrder.with({ operation, later: last }),
    ]);
    this.#lastAnswered.set(client, op);
  }

  /** Returns and forgets the connection's SESSIONMOVED, so that only the first reply after it is reported. */
  #takeMove(client: Party): rules.SessionMove | undefined {
    const move = this.#moved.get(client);
    if (move !== undefined) this.#moved.delete(client);
    return move;
  }

  #onDisconnected(client: Party): void {
    this.#moved.delete(client);
    const requests = this.#connected.get(client);
    this.#connected.delete(client);
    if (requests !== undefined) this.#disconnected.set(client, requests);
  }

  /** Checks only what happened before the moment of the crash, which may cut off answers of the client's last step. */
  #onCrashed(client: Party): void {
    const end = this.#sessionEnds.get(client);
    const { abandoned } = this.context.clients;
    const older = abandoned.slice(this.#abandoned).filter(({ operation }) => operation.invokedAt < this.now);
    this.#abandoned = abandoned.length;
    for (const { operation } of older) this.#checkNotForgotten(operation);
    if (end !== undefined && end.at < this.now) this.#checkAllAnswered(client, end, older);
    this.#onDisconnected(client);
    this.#disconnected.delete(client);
    this.#sessionEnds.delete(client);
    this.#closing.delete(client);
    this.#crashes.set(client, this.context.clients.turn);
  }
}

/** The replies to setWatches and auth have reserved xids, which tell nothing about their order. */
const isAnsweredInOrder = (body: RequestBody): boolean => !isSetWatches(body) && body.op !== 'auth';

const scopeOf = ({ at, operation }: rules.SessionMove): Scope => ({
  from: at,
  parties: [operation.client],
  operations: [operation],
});

interface SessionEnd {
  readonly at: Micros;
  readonly turn: number;
  readonly sessionId: SessionId;
  readonly state: KeeperState;
}

const hasMovedResult = (body: ReplyBody | undefined): boolean =>
  body?.results?.some((result) => result.type === 'error' && result.err === ErrorCode.SESSIONMOVED) ?? false;

/** A request that has reached a server and is not answered yet. */
export interface OutstandingRequest {
  readonly xid: number;
  readonly body: RequestBody;
  readonly server: Party;
  readonly at: Micros;
  /** How many of the client's pings had reached a server before it. */
  readonly pingsBefore: number;
}

/**
 * The requests on one client connection, as they arrive at the server, and the replies, as they arrive at the
 * client. Both directions are FIFO and a server answers all requests of a session in order, pings included. So a
 * reply also proves that every earlier request has been answered.
 */
export class OutstandingRequests {
  readonly #requests = new Map<number, OutstandingRequest>();
  #pings = 0;
  #pingsAnswered = 0;
  /** The last request, on this or an earlier connection, that was answered or given up. */
  lastDone: number | undefined;

  constructor(previous: OutstandingRequests | undefined) {
    this.lastDone = previous?.lastDone;
  }

  /** A request that the client expects an answer to, or a ping, has reached a server. */
  onRequest(at: Micros, server: Party, xid: number, body: RequestBody): void {
    if (body.op === 'ping') this.#pings++;
    else if (!this.isDone(xid)) this.#requests.set(xid, { xid, body, server, at, pingsBefore: this.#pings });
  }

  /** The client's application got an answer or an error for this request. */
  finish(xid: number): void {
    this.#requests.delete(xid);
    if (!this.isDone(xid)) this.lastDone = xid;
  }

  /**
   * A reply has reached the client. Returns the request that should have been answered before it, if any, and then
   * forgets that request.
   */
  onReply(xid: number): OutstandingRequest | undefined {
    if (xid === PING_XID) this.#pingsAnswered++;
    const [oldest] = this.#requests.values();
    if (oldest === undefined || !this.#isSkipped(oldest, xid)) return undefined;
    this.finish(oldest.xid);
    return oldest;
  }

  isSync(xid: number): boolean {
    return this.#requests.get(xid)?.body.op === 'sync';
  }

  isDone(xid: number): boolean {
    return this.lastDone !== undefined && !isLaterXid(xid, this.lastDone);
  }

  #isSkipped(oldest: OutstandingRequest, replyXid: number): boolean {
    if (replyXid === SET_WATCHES_XID || replyXid === AUTH_XID) return false;
    if (replyXid === PING_XID) return oldest.pingsBefore < this.#pingsAnswered;
    return isLaterXid(replyXid, oldest.xid);
  }
}
