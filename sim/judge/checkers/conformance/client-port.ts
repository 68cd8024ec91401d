import type {
  ClientPacket,
  MultiOp,
  RequestBody,
  ServerPacket,
} from '../../../../protocol/client-packets.ts';
import { ErrorCode } from '../../../../protocol/errors.ts';
import { NO_SESSION, type SessionId } from '../../../../protocol/ids.ts';
import type { Packet } from '../../../../protocol/packets.ts';
import { type Micros, micros } from '../../../kernel/time.ts';
import type { Party } from '../../../model/trace/party.ts';
import * as rules from './sessions-and-ephemerals.rules.ts';
import { isEphemeral } from '../state/model/argument-rules.ts';
import { ConnectionLife, ConnectionLives } from './connection-lives.ts';
import type { LeaderRole } from './leader-role.ts';
import type { PendingSync } from './leadership-proofs.ts';
import type { End } from './process.ts';
import type { CheckedServer } from './roles.ts';

const PROMISE = 'sessions-and-ephemerals';

type Request = Extract<ClientPacket, { type: 'request' }>;

function createsEphemeral(body: RequestBody | MultiOp): boolean {
  if ('malformed' in body) return false;
  if (body.op === 'multi') return body.ops.some(createsEphemeral);
  return (body.op === 'create' || body.op === 'create2') && isEphemeral(body);
}

/** Judges which sessions a server accepts, upgrades and throttles (NIOServerCnxn, processConnectRequest). */
export class ClientPort {
  readonly server: CheckedServer;
  readonly leading: () => LeaderRole | undefined;
  readonly lives: ConnectionLives;
  readonly localSessions = new Set<SessionId>();
  /** The open connections that have sent a connect request. */
  readonly connections = new Set<ClientConnection>();
  /** The connection that has sent the last connect request. */
  newest: ClientConnection | undefined;
  /** The sessions that the server has created in read-only mode. Undefined outside of that mode. */
  readOnly: Set<SessionId> | undefined;
  /** A lower bound for the number of requests in the server's pipeline. */
  outstanding = 0;
  /** The server must throttle when `outstanding` exceeds this share of globalOutstandingLimit. */
  limit = Infinity;
  /** An upper bound for the requests in the pipeline. Those of closed connections get no reply, and stay counted. */
  unanswered = 0;
  /** The server must not throttle while it has no more requests than this. */
  #leastLimit = 0;
  /** The local sessions without a connection, and when each must expire. */
  readonly #deserted = new Map<SessionId, { readonly since: Micros; readonly limit: Micros }>();

  constructor(server: CheckedServer, leading: () => LeaderRole | undefined) {
    this.server = server;
    this.leading = leading;
    this.lives = new ConnectionLives(server);
  }

  open(client: Party, host: string): End {
    return new ClientConnection(this, client, host);
  }

  /** QuorumZooKeeperServer.getGlobalOutstandingLimit: the voters share the limit. */
  onServing(): void {
    const { members, party, config } = this.server;
    const voters = members?.isObserver(party) === false ? members.committed.voters.length : 0;
    const isShared = voters > 2 && !config.reconfigEnabled;
    this.limit = Math.floor(config.globalOutstandingLimit / (isShared ? voters - 1 : 1));
    this.#leastLimit = members === undefined || config.reconfigEnabled ? 0 : this.limit;
    this.unanswered = 0;
    this.lives.isServing = true;
  }

  onReadOnly(): void {
    this.readOnly = new Set();
    this.limit = Infinity;
    this.lives.isServing = true;
  }

  onStopped(): void {
    for (const session of this.#deserted.keys()) this.#checkDeserted(session);
    this.lives.isServing = false;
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
    this.readOnly?.add(session);
    if (this.newest !== undefined) this.newest.session = session;
  }

  /** The session has ended or moved, or a client resumes it. The server may now close the session's old connections. */
  onSessionLeft(session: SessionId): void {
    this.#checkDeserted(session);
    for (const connection of this.connections)
      if (connection.session === session) connection.life.onSessionLeft();
  }

  /** Starts the timeout of a local session without a connection. ExpiryQueue rounds it up to a whole tick. */
  onDeserted(session: SessionId, timeout: Micros): void {
    const { now, tick } = this.server;
    if (this.localSessions.has(session) && ![...this.connections].some((one) => one.session === session))
      this.#deserted.set(session, { since: now, limit: micros(timeout + tick) });
  }

  #checkDeserted(sessionId: SessionId): void {
    const { server } = this;
    const deserted = this.#deserted.get(sessionId);
    this.#deserted.delete(sessionId);
    if (deserted === undefined || !this.localSessions.has(sessionId)) return;
    const { since, limit } = deserted;
    server.expect(PROMISE, !server.isOverdue(since, limit), () =>
      rules.localSessionKept.with({
        server: server.party,
        sessionId,
        silence: server.runningSince(since),
        limit,
      }),
    );
  }

  /** ZooKeeperServer.shouldThrottle. The request that the server has just read does not count yet. */
  #checkOverloaded(sessionId: SessionId): void {
    const { server } = this;
    const outstanding = this.unanswered - 1;
    const limit = this.#leastLimit;
    server.expect(PROMISE, outstanding > limit, () =>
      rules.throttledWithoutCause.with({ server: server.party, sessionId, outstanding, limit }),
    );
  }

  onThrottled(session: SessionId, isThrottled: boolean): void {
    if (isThrottled) this.#checkOverloaded(session);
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
  readonly life: ConnectionLife;
  session: SessionId = NO_SESSION;
  readonly #port: ClientPort;
  readonly #server: CheckedServer;
  #isResumed = false;
  #isAccepted = false;
  #isThrottled = false;
  /** This connection's share of `ClientPort.outstanding`. */
  #outstanding = 0;
  /** `ClientPort.outstanding` at the moment when the server had to throttle this connection, until it does so. */
  #overload: number | undefined;
  /** A request that must make the local session a global one. */
  #upgradeXid: number | undefined;
  #sync: { readonly xid: number; readonly pending: PendingSync } | undefined;

  constructor(port: ClientPort, client: Party, host: string) {
    this.life = new ConnectionLife(port.lives, client, host);
    this.#port = port;
    this.#server = port.server;
    this.client = client;
  }

  onRead(packet: Packet): void {
    this.life.onRead(packet, packet.type === 'request' && (this.#isThrottled || !this.#isAccepted));
    this.#port.unanswered++;
    if (packet.type === 'request') this.#onRequest(packet);
    else if (packet.type === 'connectRequest') this.#onConnectRequest(packet.sessionId);
  }

  #onConnectRequest(session: SessionId): void {
    this.#isResumed = session !== NO_SESSION;
    if (this.#isResumed) this.#port.onSessionLeft(session);
    this.session = session;
    this.#port.connections.add(this);
    this.#port.newest = this;
  }

  /** Whether the client resumes a session that this read-only server has not created since it became read-only. */
  get #isForeign(): boolean {
    return this.#isResumed && this.#port.readOnly?.has(this.session) === false;
  }

  #onRequest(request: Request): void {
    const port = this.#port;
    const { xid, body } = request;
    if (body.op === 'sync' && this.#sync === undefined) {
      const pending = port.leading()?.proofs.onSync();
      this.#sync = pending && { xid, pending };
    }
    port.leading()?.reconfigs.onRequest(this.session, xid, body);
    if (port.localSessions.has(this.session) && createsEphemeral(body)) this.#upgradeXid ??= xid;
    if (this.#overload !== undefined) this.#checkNotThrottled(this.#overload);
    if (this.#isAccepted && !this.#isThrottled && xid > 0) {
      if (port.outstanding > port.limit) this.#overload = port.outstanding;
      this.#outstanding++;
      port.outstanding++;
    }
  }

  #checkNotThrottled(outstanding: number): void {
    const { client } = this;
    const facts = { server: this.#server.party, client, outstanding, limit: this.#port.limit };
    this.#overload = undefined;
    this.#server.fail(PROMISE, rules.notThrottled.with(facts), client);
  }

  onThrottled(isThrottled: boolean): void {
    this.#isThrottled = isThrottled;
    this.#overload = undefined;
  }

  forgetRequests(): void {
    this.#port.outstanding -= this.#outstanding;
    this.#outstanding = 0;
  }

  onSent(packet: Packet): void {
    this.life.onSent(packet);
    if (packet.type !== 'watcherEvent') this.#port.unanswered--;
    if (packet.type === 'reply') this.#onReply(packet);
    else if (packet.type === 'connectResponse' && packet.timeOut > 0) this.#onAccepted();
  }

  #onReply({ xid, err }: Extract<ServerPacket, { type: 'reply' }>): void {
    if (xid > 0 && this.#outstanding > 0) {
      this.#outstanding--;
      this.#port.outstanding--;
    }
    if (xid === this.#upgradeXid) this.#checkUpgraded(err);
    if (xid !== this.#sync?.xid) return;
    if (err === ErrorCode.OK) this.#port.leading()?.proofs.onAnswered(this.#sync.pending);
    this.#sync = undefined;
  }

  /** QuorumZooKeeperServer.checkUpgradeSession. An old release may answer UNIMPLEMENTED and upgrade nothing. */
  #checkUpgraded(err: number): void {
    const server = this.#server;
    const { session: sessionId } = this;
    const { readOnly, localSessions } = this.#port;
    this.#upgradeXid = undefined;
    if (!server.config.localSessionsUpgradingEnabled || readOnly !== undefined) return;
    const isRight = !localSessions.has(sessionId) || err === ErrorCode.UNIMPLEMENTED;
    server.expect(PROMISE, isRight, () => rules.notUpgraded.with({ server: server.party, sessionId }), {
      sessions: [sessionId],
    });
  }

  #onAccepted(): void {
    const server = this.#server;
    const { session: sessionId } = this;
    this.#isAccepted = true;
    if (!this.#isResumed) return;
    // Without local sessions, ZooKeeper accepts any session that its tree does not have.
    if (this.#isForeign && server.config.localSessionsEnabled)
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
    const isInHandshake = !this.#isAccepted && this.#port.connections.has(this);
    this.life.onClosed(isOwn, isInHandshake || this.#isThrottled);
    this.forgetRequests();
    this.#port.connections.delete(this);
    if (this.#isAccepted) this.#port.onDeserted(this.session, this.life.timeout);
  }
}
