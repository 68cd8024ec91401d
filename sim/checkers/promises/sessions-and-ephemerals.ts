import { PING_XID } from '../../../protocol/client-packets.ts';
import { ErrorCode } from '../../../protocol/errors.ts';
import { NO_SESSION, type SessionId } from '../../../protocol/ids.ts';
import type { Zxid } from '../../../protocol/zxid.ts';
import { fromMs, type Micros } from '../../kernel/time.ts';
import { libraryOf } from '../../plan/client-plan.ts';
import type { Party } from '../../trace/party.ts';
import type { EventOf } from '../../trace/trace-events.ts';
import { PromiseChecker, type EventHandlers } from '../checker.ts';
import { isSessionOver } from '../../../protocol/client-events.ts';
import { CommittedSessions } from './sessions/committed-sessions.ts';
import { ProcessClocks, ROUNDING } from '../state/process-clocks.ts';
import { ClientStates } from './sessions/client-states.ts';
import { Expiries } from './sessions/expiries.ts';
import { type ConnectResponse, Handshakes } from './sessions/handshakes.ts';
import { allOf } from '../trace-reader.ts';
import * as rules from '../rules/sessions-and-ephemerals.ts';

interface ClosedSession {
  readonly session: SessionId;
  /** When its end was committed. */
  readonly at: Micros;
  /** By server: how many requests for it had no response then. */
  readonly unanswered: ReadonlyMap<Party, number> | undefined;
}

/**
 * Promise: a session has the timeout that its client asked for, within the servers' minimum and maximum. It lives until
 * it is closed, or its client is silent for that time. Its ephemerals live exactly as long, and its requests take
 * effect in order. Nobody can use a session without its password. An application hears when it loses its connection.
 * No server accepts a session that is closing, or a client that has seen more than the server has.
 * Source: the documented session guarantees; ZooKeeperServer.processConnectRequest; ClientCnxn.SendThread.
 * Reads: committed txns; what reaches servers and clients; expired sessions; the clocks, pauses and terms of
 * leaders; what clients are told.
 * Cost: a few map lookups per delivered packet, and a few entries per open session.
 * Allowed:
 * - A second closeSession that changes nothing (see CommittedSessions), and error txns of a closed session.
 * - With local sessions, the log does not contain the sessions without ephemerals.
 * - A client is told that its session has expired while the leader is still closing it, even if the leader then
 *   crashes.
 * - A deposed leader tells this to a client whose session it does not know yet, or accepts a session that has ended.
 * - A read-only server tells this to a client whose local session has become a global one, if it lost its leader before
 *   it knew that (ReadOnlyZooKeeperServer.validateSession).
 * - A local session cannot move. Another server says that it has expired, even if its upgrade is on its way.
 * - A server with too many requests does not read from a client, so the session may expire although the client sends.
 * Not looked at:
 * - Without step rules: a local session that never expires; why a server closes a connection; throttling; when a
 *   client pings; a client that gives up its session too late.
 * - The expiry of a global session that is up to two ticks and a second late; a client that is told too early that its
 *   local session has expired.
 * - Whether a server that says that it has too many requests has them; maxClientCnxns; idle connections that stay.
 * - The times of other libraries than the Java client and Curator; how ids and passwords are computed.
 * - Whether a server accepts a closing or closed session after it has left an earlier request for it unanswered.
 * Planted defects: 'expiry a tick early', 'session never expires', 'ephemeral kept', 'password not checked',
 * 'ephemeral of a local session', 'timeout without a maximum', 'learner reports silent sessions',
 * 'learner reports no sessions'.
 */
export class SessionsAndEphemerals extends PromiseChecker {
  readonly name = 'sessions-and-ephemerals';
  readonly #sessions = new CommittedSessions(this.context.plan.ensemble.localSessionsEnabled);
  readonly #clocks = new ProcessClocks();
  readonly #handshakes = new Handshakes(this.context, this.expect);
  readonly #states = new ClientStates(this.context, this.expect, this.#handshakes, this.#clocks);
  readonly #expiries = new Expiries(this.context, this.expect, {
    sessions: this.#sessions,
    handshakes: this.#handshakes,
    clocks: this.#clocks,
  });
  readonly handlers: EventHandlers = allOf(
    { established: () => this.#onCommitted(), committed: () => this.#onCommitted() },
    this.#handshakes.handlers,
    this.#states.handlers,
    this.#expiries.handlers,
    {
      packets: ['connectRequest', 'connectResponse', 'reply'],
      delivered: (party, { from, packet }) => {
        if (packet.type === 'connectResponse') this.#isNotRevived(party, from, packet);
        else if (packet.type === 'connectRequest') this.#onAskedFor(from, packet.sessionId);
        else if (packet.type === 'reply' && packet.xid === PING_XID && packet.err === ErrorCode.OK)
          this.#onPingAnswered(party, packet.zxid);
      },
      proposed: (_party, { txn }) => {
        if (txn.body.type === 'createSession') this.#proposed.add(txn.sessionId);
        else if (txn.body.type === 'closeSession') this.#onClosing(txn.sessionId);
      },
      sessionExpired: (_party, { sessionId }) => this.#onClosing(sessionId),
      sessionRefused: (party, { sessionId, reason }) => {
        const { localSessionsEnabled, readOnlyModeEnabled } = this.context.plan.ensemble;
        const isReadOnly = readOnlyModeEnabled && !this.#expiries.isTracking(party);
        if (localSessionsEnabled && isReadOnly && reason === 'expired') this.#mayBeOver.add(sessionId);
      },
      keeperState: (client, { state, sessionId }) => {
        if (state === 'Expired') this.#onExpired(client, sessionId);
        if (state !== 'Disconnected') this.#askedWhileLocal.delete(client);
        if (isSessionOver(state) && !this.#isGlobal(sessionId)) this.#handshakes.forget(sessionId);
      },
      answered: (_client, event) => this.#onAnswered(event),
    },
    this.#clocks.handlers,
  );
  /**
   * Sessions that some leader has started to close, whether or not that will be committed, and those that a read-only
   * server did not know.
   */
  readonly #mayBeOver = new Set<SessionId>();
  /** Sessions whose createSession is proposed and not committed. */
  readonly #proposed = new Set<SessionId>();
  /** For each client: its last session whose end was committed. */
  readonly #closedAt = new Map<Party, ClosedSession>();
  /** Clients that have asked for their session, since they were last connected, before it was a global one. */
  readonly #askedWhileLocal = new Set<Party>();
  /** Curator gives up when it has been disconnected for the timeout. */
  readonly #impatient = this.context.clientsWith(
    (client) => libraryOf(client).givesUp === 'when it is disconnected',
  );

  override finish(): void {
    this.#expiries.finish();
    this.#states.finish();
  }

  // ---------------------------------------------------------------------------------------- the committed log

  #onCommitted(): void {
    for (const txn of this.context.log.added) {
      const { zxid, sessionId, body } = txn;
      const violation = this.#sessions.apply(txn);
      if (violation === undefined) this.pass();
      else this.fail({ zxids: [zxid], sessions: [sessionId] }, violation);
      if (body.type === 'createSession') {
        this.#proposed.delete(sessionId);
        this.#expiries.onCreated(sessionId);
        this.#handshakes.onCreated(sessionId, body.timeOut, zxid);
      } else if (body.type === 'closeSession') this.#onClosed(sessionId);
    }
  }

  /** A session that is not global is local, or has ended. */
  #isGlobal(session: SessionId): boolean {
    return this.#sessions.open.has(session) || this.#proposed.has(session);
  }

  /** The end of a local session is no txn. */
  #onClosing(session: SessionId): void {
    if (this.#isGlobal(session)) this.#mayBeOver.add(session);
    else this.#forget(session);
  }

  #onClosed(session: SessionId): void {
    const known = this.#handshakes.of(session);
    for (const user of known?.users ?? [])
      this.#closedAt.set(user, { session, at: this.now, unanswered: known?.unanswered });
    this.#forget(session);
  }

  #forget(session: SessionId): void {
    this.#mayBeOver.delete(session);
    this.#handshakes.forget(session);
    this.#expiries.forget(session);
  }

  // ---------------------------------------------------------------------------------------- closed sessions

  /** No operation of a closed session may succeed. */
  #onAnswered({ sessionId, err, zxid }: EventOf<'answered'>): void {
    const operation = this.context.clients.answered;
    if (operation === undefined || err !== ErrorCode.OK) return;
    if (operation.body.op === 'closeSession') return this.#onClosing(sessionId);
    const closedBy = this.#sessions.closed.get(sessionId);
    if (closedBy === undefined || zxid < closedBy || this.context.log.isForked) return;
    this.fail(
      { zxids: [closedBy], sessions: [sessionId], operations: [operation] },
      rules.answerAfterClose.with({ operation, zxid, sessionId, closedBy }),
    );
  }

  /** A server closes the connection when it applies the end of the session. So an idle client hears of it too. */
  #onPingAnswered(client: Party, zxid: Zxid): void {
    const session = this.#expiries.sessionOf(client) ?? NO_SESSION;
    const closedBy = this.#sessions.closed.get(session);
    if (closedBy === undefined || zxid < closedBy || this.context.log.isForked) return;
    this.fail(
      { zxids: [closedBy], sessions: [session], parties: [client] },
      rules.pingAfterClose.with({ client, zxid, sessionId: session, closedBy }),
    );
  }

  /** A read-only server does not know which sessions have ended. */
  #isNotRevived(client: Party, server: Party, { sessionId, readOnly }: ConnectResponse): void {
    const closed = this.#closedAt.get(client);
    const request = this.#handshakes.answered;
    if (closed?.session !== sessionId || request?.sessionId !== sessionId || readOnly === true) return;
    const isExempt = this.#expiries.hadDeposedLeader(request.at) || this.context.log.isForked;
    // The leader's answer to an earlier request may accept this one (Learner.pendingRevalidations).
    const wasAskedBefore = request.at <= closed.at || (closed.unanswered?.get(server) ?? 0) > 0;
    this.expect(wasAskedBefore || isExempt, () => [
      { from: closed.at, sessions: [sessionId], parties: [client] },
      rules.revived.with({ server, sessionId, askedAt: request.at, closedAt: closed.at }),
    ]);
  }

  // ---------------------------------------------------------------------------------------- expiry as clients see it

  #onAskedFor(client: Party, session: SessionId): void {
    const isLocal = this.context.plan.ensemble.localSessionsEnabled && !this.#sessions.open.has(session);
    if (isLocal && session !== NO_SESSION) this.#askedWhileLocal.add(client);
  }

  /**
   * A client may be told that its session has expired only if a leader is closing it, or if the client itself has
   * been cut off for too long.
   */
  #onExpired(client: Party, told: SessionId): void {
    const session = told === NO_SESSION ? this.#expiries.sessionOf(client) : told;
    if (session === undefined || this.context.log.isForked) return;
    const { tickTime, syncLimit } = this.context.plan.ensemble;
    const timeOut = this.#sessions.open.get(session)?.timeOut;
    const heard = this.#states.heardAt(client);
    const mayBeOver =
      timeOut === undefined ||
      this.#askedWhileLocal.has(client) ||
      this.#mayBeOver.has(session) ||
      this.#expiries.hadDeposedLeader(this.now - fromMs(tickTime * syncLimit));
    // Since 3.9.3 the Java client gives up its session after 4/3 of the timeout without a word from any server.
    const patience = fromMs(timeOut ?? 0) * (this.#impatient.has(client) ? 1 : 4 / 3);
    this.expect(mayBeOver || this.now - heard >= patience - ROUNDING, () => [
      { from: heard, sessions: [session], parties: [client] },
      rules.falseExpiry.with({ client, sessionId: session, timeOut: timeOut ?? 0, heardAt: heard }),
    ]);
  }
}
