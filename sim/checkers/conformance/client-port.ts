import type { ClientPacket, MultiOp, RequestBody, ServerPacket } from '../../../protocol/client-packets.ts';
import { ErrorCode } from '../../../protocol/errors.ts';
import { NO_SESSION, type SessionId } from '../../../protocol/ids.ts';
import type { Packet } from '../../../protocol/packets.ts';
import { frameLength } from '../../../protocol/wire/frame-length.ts';
import type { Zxid } from '../../../protocol/zxid.ts';
import { fromMs, type Micros } from '../../kernel/time.ts';
import type { Party } from '../../trace/party.ts';
import * as rules from './sessions-and-ephemerals.rules.ts';
import { isEphemeral } from '../state/model/argument-rules.ts';
import type { LeadershipProofs, PendingSync } from './leadership-proofs.ts';
import { type LocalSession, LocalSessions } from './local-sessions.ts';
import { TOLERANCE } from '../limits/process-clocks.ts';
import type { End } from './process.ts';
import type { Server } from './roles.ts';

const PROMISE = 'sessions-and-ephemerals';

type Request = Extract<ClientPacket, { type: 'request' }>;

function createsEphemeral(body: RequestBody | MultiOp): boolean {
  if ('malformed' in body) return false;
  if (body.op === 'multi') return body.ops.some(createsEphemeral);
  return (body.op === 'create' || body.op === 'create2') && isEphemeral(body);
}

/** Knows which sessions more than one client has asked for. */
export class SessionUsers {
  readonly #first = new Map<SessionId, Party>();
  readonly #shared = new Set<SessionId>();

  add(session: SessionId, client: Party): void {
    if (!this.#first.has(session)) this.#first.set(session, client);
    else if (this.#first.get(session) !== client) this.#shared.add(session);
  }

  readonly isShared = (session: SessionId): boolean => this.#shared.has(session);
}

/** Judges which clients a server refuses, throttles and disconnects (NIOServerCnxn, processConnectRequest). */
export class ClientPort {
  readonly server: Server;
  readonly users: SessionUsers;
  readonly proofs: () => LeadershipProofs | undefined;
  readonly localSessions: LocalSessions;
  /** The open connections that have sent a connect request. */
  readonly connections = new Set<ClientConnection>();
  /** The one that has sent the last connect request. */
  newest: ClientConnection | undefined;
  /** In read-only mode: its tree, and the sessions that it has created. */
  readOnly: { readonly lastZxid: Zxid; readonly sessions: Set<SessionId> } | undefined;
  /** The server has at least so many requests in its pipeline. */
  outstanding = 0;
  /** How many it may have, at most. */
  limit = Infinity;

  constructor(server: Server, users: SessionUsers, proofs: () => LeadershipProofs | undefined) {
    this.server = server;
    this.users = users;
    this.localSessions = new LocalSessions(server);
    this.proofs = proofs;
  }

  open(client: Party): End {
    return new ClientConnection(this, client);
  }

  /** QuorumZooKeeperServer.getGlobalOutstandingLimit: the voters share the limit. */
  onServing(): void {
    const { members, party, context } = this.server;
    const voters = members?.isObserver(party) === false ? members.committed.voters.length : 0;
    const isShared = voters > 2 && !context.plan.ensemble.reconfigEnabled;
    this.limit = Math.floor(context.plan.ensemble.globalOutstandingLimit / (isShared ? voters - 1 : 1));
  }

  onReadOnly(lastZxid: Zxid): void {
    this.readOnly = { lastZxid, sessions: new Set() };
    this.limit = Infinity;
  }

  onStopped(): void {
    this.readOnly = undefined;
    this.localSessions.clear();
  }

  onRoleEnded(): void {
    const { server } = this;
    this.localSessions.clear();
    for (const { client } of this.connections)
      server.fail(
        PROMISE,
        rules.connectionKept.with({ server: server.party, client, after: 'role' }),
        client,
      );
  }

  onCreated(session: SessionId, isLocal: boolean): void {
    if (isLocal) this.localSessions.add(session);
    this.readOnly?.sessions.add(session);
    this.newest?.setSession(session);
  }

  /** The session has ended, moved, or got another connection. */
  mayClose(session: SessionId): void {
    for (const connection of this.connections)
      if (connection.session === session) connection.mayBeClosed = true;
  }

  onThrottled(session: SessionId, isThrottled: boolean): void {
    for (const connection of this.connections)
      if (connection.session === session) connection.onThrottled(isThrottled);
  }

  onRequestDropped(session: SessionId): void {
    for (const connection of this.connections)
      if (connection.session === session) connection.forgetRequests();
  }
}

class ClientConnection implements End {
  readonly client: Party;
  session: SessionId = NO_SESSION;
  mayBeClosed = false;
  readonly #port: ClientPort;
  readonly #server: Server;
  #local: LocalSession | undefined;
  #isResumed = false;
  #isAccepted = false;
  #isThrottled = false;
  #timeOut: Micros = 0;
  #heard: Micros = 0;
  /** The last request, which the server may find too long. It may read others later if it has held them back. */
  #last: Request | undefined;
  #hasHeldBack = false;
  /** Its share of `ClientPort.outstanding`. */
  #outstanding = 0;
  /** The requests that the server had when it had to stop reading from this connection. */
  #overload: number | undefined;
  /** A request that must make the local session a global one. */
  #upgradeXid: number | undefined;
  #sync: { readonly xid: number; readonly pending: PendingSync } | undefined;

  constructor(port: ClientPort, client: Party) {
    this.#port = port;
    this.#server = port.server;
    this.client = client;
  }

  setSession(session: SessionId): void {
    this.session = session;
    this.#port.users.add(session, this.client);
    this.#local = this.#port.localSessions.get(session);
    this.#touch();
  }

  #touch(): void {
    if (this.#local === undefined) return;
    this.#local.touched = this.#server.now;
    this.#local.timeOut = Math.max(this.#local.timeOut, this.#timeOut);
  }

  onRead(packet: Packet): void {
    this.#heard = this.#server.now;
    if (packet.type === 'request') this.#onRequest(packet);
    else if (packet.type === 'connectRequest') this.#onConnectRequest(packet);
  }

  #onConnectRequest({
    sessionId,
    lastZxidSeen,
    timeOut,
    readOnly,
  }: Extract<Packet, { type: 'connectRequest' }>): void {
    const port = this.#port;
    const { context, party } = this.#server;
    const { minSessionTimeout, maxSessionTimeout } = context.plan.ensemble;
    const tree = port.readOnly ?? context.servers.service(party);
    this.#timeOut = fromMs(Math.min(Math.max(timeOut, minSessionTimeout), maxSessionTimeout));
    this.#isResumed = sessionId !== NO_SESSION;
    this.mayBeClosed = lastZxidSeen > (tree?.lastZxid ?? Infinity);
    if (this.#isResumed) {
      port.mayClose(sessionId);
      this.setSession(sessionId);
    }
    if (port.readOnly !== undefined && (readOnly !== true || this.#isForeign)) this.mayBeClosed = true;
    port.connections.add(this);
    port.newest = this;
  }

  /** A read-only server has only the local sessions that it has created since it became read-only. */
  get #isForeign(): boolean {
    return this.#isResumed && this.#port.readOnly?.sessions.has(this.session) === false;
  }

  #onRequest(request: Request): void {
    const port = this.#port;
    const { xid, body } = request;
    this.#last = request;
    this.#touch();
    if (body.op === 'closeSession') this.mayBeClosed = true;
    else if (body.op === 'sync' && this.#sync === undefined) {
      const pending = port.proofs()?.onSync();
      this.#sync = pending && { xid, pending };
    }
    if (this.#local !== undefined && createsEphemeral(body)) this.#upgradeXid ??= xid;
    if (this.#overload !== undefined) this.#wasNotThrottled(this.#overload);
    if (!this.#isAccepted || this.#isThrottled) this.#hasHeldBack = true;
    else if (xid > 0) {
      if (port.outstanding > port.limit) this.#overload = port.outstanding;
      this.#outstanding++;
      port.outstanding++;
    }
  }

  #wasNotThrottled(outstanding: number): void {
    const { client } = this;
    const facts = { server: this.#server.party, client, outstanding, limit: this.#port.limit };
    this.#overload = undefined;
    this.#server.fail(PROMISE, rules.notThrottled.with(facts), client);
  }

  onThrottled(isThrottled: boolean): void {
    this.#isThrottled = isThrottled;
    this.#touch();
    this.#overload = undefined;
  }

  forgetRequests(): void {
    this.#port.outstanding -= this.#outstanding;
    this.#outstanding = 0;
  }

  onSent(packet: Packet): void {
    if (packet.type === 'reply') this.#onReply(packet);
    else if (packet.type !== 'connectResponse') return;
    else if (packet.timeOut > 0) this.#onAccepted();
    else this.mayBeClosed = true;
  }

  #onReply({ xid, err }: Extract<ServerPacket, { type: 'reply' }>): void {
    if (err === ErrorCode.AUTHFAILED || err === ErrorCode.UNIMPLEMENTED) this.mayBeClosed = true;
    if (xid > 0 && this.#outstanding > 0) {
      this.#outstanding--;
      this.#port.outstanding--;
    }
    if (xid === this.#upgradeXid) this.#wasUpgraded(err);
    if (xid !== this.#sync?.xid) return;
    if (err === ErrorCode.OK) this.#port.proofs()?.onAnswered(this.#sync.pending);
    this.#sync = undefined;
  }

  /** QuorumZooKeeperServer.checkUpgradeSession. Old releases do not know every request. */
  #wasUpgraded(err: number): void {
    const server = this.#server;
    const { session: sessionId } = this;
    const { readOnly, localSessions } = this.#port;
    this.#upgradeXid = undefined;
    if (!server.context.plan.ensemble.localSessionsUpgradingEnabled || readOnly !== undefined) return;
    const isRight = localSessions.get(sessionId) === undefined || err === ErrorCode.UNIMPLEMENTED;
    server.expect(PROMISE, isRight, () => rules.notUpgraded.with({ server: server.party, sessionId }), {
      sessions: [sessionId],
    });
  }

  #onAccepted(): void {
    const server = this.#server;
    const { session: sessionId } = this;
    this.#isAccepted = true;
    this.#touch();
    if (!this.#isResumed) return;
    // Without local sessions, ZooKeeper accepts any session that its tree does not have.
    if (this.#isForeign && server.context.plan.ensemble.localSessionsEnabled)
      server.fail(PROMISE, rules.readOnlyTookSession.with({ server: server.party, sessionId }), {
        sessions: [sessionId],
      });
    for (const { session, client } of [...this.#port.connections].filter((other) => other !== this))
      if (session === sessionId)
        server.fail(
          PROMISE,
          rules.connectionKept.with({ server: server.party, client, after: 'reconnect' }),
          client,
        );
  }

  onClosed(isOwn: boolean): void {
    const port = this.#port;
    const server = this.#server;
    const { context, party } = server;
    this.forgetRequests();
    if (!port.connections.delete(this) || !isOwn) return;
    if (port.readOnly === undefined && !context.servers.isServing(party)) return;
    const { client } = this;
    const silence = server.now - this.#heard;
    const isDue =
      this.mayBeClosed ||
      this.#hasHeldBack ||
      silence >= this.#timeOut - TOLERANCE ||
      (this.#last !== undefined && frameLength(this.#last) > context.plan.ensemble.juteMaxBuffer);
    const facts = { server: party, client, isAccepted: this.#isAccepted, silence };
    const sessions = this.session === NO_SESSION ? [] : [this.session];
    server.expect(PROMISE, isDue, () => rules.closedWithoutCause.with(facts), {
      sessions,
      parties: [party, client],
    });
  }
}
