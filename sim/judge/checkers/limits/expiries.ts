import type { ClientPacket, OpName } from '../../../../protocol/client-packets.ts';
import type { SessionId } from '../../../../protocol/ids.ts';
import { addTo, type Multimap, removeFrom } from '../../../../protocol/multimap.ts';
import type { Packet } from '../../../../protocol/packets.ts';
import { frameLength } from '../../../../protocol/wire/frame-length.ts';
import { fromMs } from '../../../kernel/time.ts';
import { isServer, type Party } from '../../../model/trace/party.ts';
import type { EventOf } from '../../../model/trace/trace-events.ts';
import { type EventHandlers, CheckerPart } from '../checker.ts';
import type { SessionsAndEphemerals } from '../promises/sessions-and-ephemerals.ts';
import type { CheckerContext } from '../state/context.ts';
import { type ProcessClocks, ROUNDING, toleranceOf } from './process-clocks.ts';
import { ExpectedSessionTracker } from './expected-session-tracker.ts';
import { LearnerReports } from './learner-reports.ts';
import * as rules from './sessions.rules.ts';

/** The operations that all releases know. A server closes the connection for one that it does not know. */
const OLDEST_OPERATIONS: ReadonlySet<OpName> = new Set([
  'ping',
  'sync',
  'exists',
  'getData',
  'getChildren',
  'getChildren2',
  'getACL',
  'create',
  'create2',
  'delete',
  'setData',
  'setACL',
]);

/**
 * A leader must expire a session in time, by its own clock. Only those events count as signs of life for which the
 * leader certainly touches the session: requests from its own clients, the answer to a PING from a learner that has
 * heard the client, a REVALIDATE, a new connection of an old session, and the proposal of createSession. ZooKeeper does
 * not touch the session for a forwarded REQUEST, nor when createSession is committed and the client gets its answer.
 *
 * The end of an expired session waits for threads, so it has no time limit. But requests keep their order
 * (PrepRequestProcessor), so it must come before any session that was created later. These rules belong to
 * `sessions-and-ephemerals`.
 */
export class Expiries extends CheckerPart {
  readonly handlers: EventHandlers = {
    packets: [
      'connectRequest',
      'connectResponse',
      'request',
      'UPTODATE',
      'PING',
      'REVALIDATE',
      'REQUEST',
      ...(this.context.traits.hidesThreads ? (['reply'] as const) : []),
    ],
    delivered: (party, event) => {
      const { connection, packet } = event;
      if (isServer(party)) this.#onPacket(party, event);
      else if (packet.type === 'connectResponse' && packet.timeOut > 0)
        this.#onAccepted(connection, packet.sessionId);
      else if (packet.type === 'reply') this.#onReply(event, packet.xid);
    },
    established: (party) => {
      this.#onCommitted();
      this.#leaders.set(party, this.#newTracker(party));
    },
    committed: () => this.#onCommitted(),
    proposed: (party, { txn: { body, sessionId } }) => {
      if (body.type === 'createSession') this.#onSessionProposed(party, sessionId);
      else if (body.type === 'closeSession') this.#leaders.get(party)?.onCloseProposed(sessionId);
    },
    // Each learner touches a session when it applies its createSession.
    applied: (party, { txn: { body, sessionId } }) => {
      if (body.type === 'createSession') this.#learnerMayTouch(party, sessionId);
    },
    // A server with slow threads may expire a new session before it has proposed it.
    sessionStep: (party, { sessionId, step }, at) => {
      if (step === 'created') for (const tracker of this.#leaders.values()) tracker.onCreated(sessionId, at);
      if (step === 'created' || step === 'createdLocally' || step === 'upgraded')
        this.#mayTouch(party, sessionId);
    },
    sessionExpired: (party, event) => this.#onExpired(party, event),
    sessionAttached: (party, { sessionId, isNew }, at) => {
      removeFrom(this.#throttled, sessionId, party);
      this.#learnerMayTouch(party, sessionId);
      if (!isNew) this.#trackerOf(party)?.touch(sessionId, at);
      else if (this.#hasLocalSessions(party)) this.#trackerOf(party)?.mayTouch(sessionId, at);
    },
    throttled: (party, { sessionId, isThrottled }, at) => {
      if (isThrottled) addTo(this.#throttled, sessionId, party);
      else removeFrom(this.#throttled, sessionId, party);
      this.#learnerMayTouch(party, sessionId);
      this.#trackerOf(party)?.mayTouch(sessionId, at);
    },
    socketFull: (party) => void this.#withFullSocket.add(party),
    serving: (party, _event, at) => {
      this.#withFullSocket.delete(party);
      if (this.#hasLocalSessions(party) && !this.#leaders.has(party))
        this.#learners.set(party, this.#newTracker(party));
      this.#trackerOf(party)?.onServing(at);
    },
    state: (party, { from }) => {
      if (from === 'LEADING') this.#onEndOfTerm(party);
    },
    stoppedServing: (party) => this.#onEndOfTerm(party),
    crashed: (party) => this.#onEndOfTerm(party),
    exited: (party) => this.#onEndOfTerm(party),
  };
  readonly #known: SessionsAndEphemerals;
  readonly #clocks: ProcessClocks;
  readonly #leaders = new Map<Party, ExpectedSessionTracker>();
  /** The trackers of learners, which hold only the local sessions of their clients. */
  readonly #learners = new Map<Party, ExpectedSessionTracker>();
  readonly #reports = new Map<Party, LearnerReports>();
  /** A request belongs to the session of its connection, even if its client has another session by now. */
  readonly #sessionOn = new Map<number, SessionId>();
  readonly #connectionsOf: Multimap<SessionId, number> = new Map();
  /** By session: the servers that have throttled its connection, and so do not read from it. */
  readonly #throttled: Multimap<SessionId, Party> = new Map();
  /** The learners that have filled their socket in this role. They may answer a PING long after it has arrived. */
  readonly #withFullSocket = new Set<Party>();
  readonly #tolerance = toleranceOf(this.context.traits);
  readonly #hasObserverMasters = this.context.traits.hasObserverMasters;
  readonly #holdsRequests = this.context.traits.throttlesRequests;
  /**
   * The unanswered requests on each session's newest connection. RequestThrottler.run holds a request back before it
   * touches the session, and no event shows for how long. So the touch may come at any time until the reply.
   */
  readonly #unanswered = new Map<SessionId, { readonly connection: number; readonly xids: number[] }>();
  /** By how much a time in the trace may differ from the server's clock. */
  readonly #skew = Math.max(ROUNDING, 2 * this.context.traits.clockSkew);

  constructor(context: CheckerContext, known: SessionsAndEphemerals, clocks: ProcessClocks) {
    super(context, known.expect);
    this.#known = known;
    this.#clocks = clocks;
    known.endListeners.push(this);
  }

  finish(): void {
    for (const [party, tracker] of this.#leaders) this.#checkSessions(party, tracker);
  }

  #onCommitted(): void {
    for (const { body, sessionId } of this.context.log.added)
      if (body.type === 'createSession')
        for (const tracker of this.#leaders.values()) tracker.mayTouch(sessionId, this.context.now);
  }

  onSessionEnded(session: SessionId): void {
    for (const tracker of [...this.#leaders.values(), ...this.#learners.values()]) tracker.forget(session);
    for (const reports of this.#reports.values()) reports.forget(session);
    this.#throttled.delete(session);
    this.#unanswered.delete(session);
    for (const connection of this.#connectionsOf.get(session) ?? []) this.#sessionOn.delete(connection);
    this.#connectionsOf.delete(session);
  }

  // ---------------------------------------------------------------------------------------- signs of life

  #onAccepted(connection: number, session: SessionId): void {
    if (this.#hasEnded(session)) return;
    this.#sessionOn.set(connection, session);
    addTo(this.#connectionsOf, session, connection);
  }

  #onPacket(server: Party, { from, connection, packet }: EventOf<'delivered'>): void {
    const { now } = this.context;
    switch (packet.type) {
      case 'request':
        // Auth packets do not reach the session tracker.
        if (packet.body.op !== 'auth') this.#onRequest(server, connection, packet);
        return;
      case 'UPTODATE':
        return this.#reportsOf(server).onUpToDate(from);
      case 'PING':
        return this.#onPing(server, from, packet);
      case 'REVALIDATE':
        // A local session cannot move, so the server that has it never hears of this attempt to reconnect.
        if (this.#known.sessions.open.has(packet.sessionId))
          this.#trackerOf(server)?.touch(packet.sessionId, now);
        else this.#mayTouch(server, packet.sessionId);
        return;
      case 'connectRequest':
        this.#learnerMayTouch(server, packet.sessionId);
        return this.#mayTouch(server, packet.sessionId);
      case 'REQUEST':
        return this.#mayTouch(server, packet.sessionId);
      default:
        return;
    }
  }

  #onRequest(server: Party, connection: number, packet: Extract<ClientPacket, { type: 'request' }>): void {
    const { now, traits, zooCfgs } = this.context;
    const session = this.#sessionOn.get(connection);
    if (session === undefined) return;
    if (this.#holdsRequests) this.#onHeldRequest(session, connection, packet.xid);
    const isCertain =
      !this.#holdsRequests &&
      this.#throttled.get(session)?.has(server) !== true &&
      OLDEST_OPERATIONS.has(packet.body.op) &&
      frameLength(packet) <= zooCfgs.of(server).juteMaxBuffer;
    if (isCertain) this.#trackerOf(server)?.touch(session, now);
    else this.#mayTouch(server, session);
    if (this.#leaders.has(server) || !this.#known.sessions.open.has(session)) return;
    if (!isCertain || this.#withFullSocket.has(server)) this.#reportsOf(server).mayTouch(session, now);
    else if (!traits.hidesThreads) this.#reportsOf(server).touch(session, now);
    else this.#reportsOf(server).touchIfAnswered(session, packet.xid);
  }

  #onReply({ from, connection }: EventOf<'delivered'>, xid: number): void {
    const session = this.#sessionOn.get(connection);
    if (session === undefined) return;
    this.#reports.get(from)?.onReply(session, xid, this.context.now);
    if (this.#holdsRequests) this.#onHeldReply(session, connection, xid);
  }

  #onHeldRequest(session: SessionId, connection: number, xid: number): void {
    const held = this.#unanswered.get(session);
    if (held?.connection === connection) held.xids.push(xid);
    else this.#unanswered.set(session, { connection, xids: [xid] });
  }

  #onHeldReply(session: SessionId, connection: number, xid: number): void {
    const held = this.#unanswered.get(session);
    if (held?.connection === connection && held.xids.includes(xid))
      held.xids.splice(held.xids.indexOf(xid), 1);
    for (const server of [...this.#leaders.keys(), ...this.#learners.keys()]) this.#mayTouch(server, session);
  }

  #onPing(server: Party, from: Party, { touched }: Extract<Packet, { type: 'PING' }>): void {
    const { now } = this.context;
    const tracker = this.#leaders.get(server);
    if (tracker === undefined) {
      // A follower reports the sessions of its observers as its own (ObserverMaster.touch).
      if (this.#hasObserverMasters)
        for (const { sessionId } of touched) this.#learnerMayTouch(server, sessionId);
      return this.#reportsOf(server).onPing(from, now);
    }
    for (const session of this.#reportsOf(from).onAnswer(server, touched))
      if (!this.#hasEnded(session)) tracker.touch(session, now);
  }

  #mayTouch(server: Party, session: SessionId): void {
    if (!this.#hasEnded(session)) this.#trackerOf(server)?.mayTouch(session, this.context.now);
  }

  #learnerMayTouch(server: Party, session: SessionId): void {
    if (this.#known.sessions.open.has(session)) this.#reportsOf(server).mayTouch(session, this.context.now);
  }

  #hasEnded(session: SessionId): boolean {
    return this.#known.sessions.closed.has(session);
  }

  // ---------------------------------------------------------------------------------------- expiry

  #onExpired(party: Party, event: EventOf<'sessionExpired'>): void {
    const { sessionId } = event;
    const tracker = this.#trackerOf(party);
    if (tracker === undefined || this.#hasEnded(sessionId)) return;
    const { now } = this.context;
    const { shortest = event.timeOut, longest = event.timeOut } = this.#known.handshakes.of(sessionId) ?? {};
    const elapsed = this.#clocks.of(party).elapsed(now);
    const touched = tracker.lastTouch(sessionId, now);
    // SessionTrackerImpl.touchSession ignores a session that is closing, so its pings do not keep it alive.
    this.expect(tracker.closing.has(sessionId) || elapsed - touched >= fromMs(shortest) - this.#skew, () => [
      { sessions: [sessionId], parties: [party] },
      rules.expiredEarly.with({
        server: party,
        sessionId,
        timeOut: shortest,
        touched,
        ownClock: now === elapsed ? undefined : elapsed,
      }),
    ]);
    const isGlobal = this.#known.sessions.open.has(sessionId);
    // The trace of a real server does not show a local session whose client has left before it got its answer.
    if (isGlobal || tracker.hasSignsOf(sessionId)) this.#checkLifetime(party, tracker, sessionId, longest);
    if (isGlobal) tracker.onExpired(sessionId, now);
  }

  #onSessionProposed(server: Party, later: SessionId): void {
    const tracker = this.#leaders.get(server);
    if (tracker === undefined) return;
    tracker.touch(later, this.context.now);
    for (const [sessionId, expiredAt] of tracker.overtakenBy(later))
      this.expect(this.context.log.isForked, () => [
        { from: expiredAt, sessions: [sessionId, later], parties: [server] },
        rules.expiredSessionKept.with({ server, sessionId, expiredAt, later }),
      ]);
  }

  #onEndOfTerm(party: Party): void {
    this.#learners.delete(party);
    this.#reports.get(party)?.onStoppedServing();
    const tracker = this.#leaders.get(party);
    if (tracker === undefined) return;
    this.#leaders.delete(party);
    this.#checkSessions(party, tracker);
  }

  /** Deposed leaders are not checked: they do not know their successor's sessions and will step down soon. */
  #checkSessions(party: Party, tracker: ExpectedSessionTracker): void {
    if (this.context.log.isForked || this.#known.isDeposed(party)) return;
    const { sessions, handshakes } = this.#known;
    for (const [session, { timeOut }] of sessions.open)
      if (!tracker.closing.has(session))
        this.#checkLifetime(party, tracker, session, handshakes.of(session)?.longest ?? timeOut);
  }

  #checkLifetime(party: Party, tracker: ExpectedSessionTracker, session: SessionId, timeOut: number): void {
    if (this.#unanswered.get(session)?.xids.length) return;
    const { now, zooCfgs } = this.context;
    const silence = tracker.silence(session, now);
    // ExpiryQueue rounds the time of an expiry up to a whole tick.
    this.expect(silence <= fromMs(timeOut + zooCfgs.of(party).tickTime) + this.#tolerance, () => [
      { sessions: [session], parties: [party] },
      rules.expiredLate.with({ server: party, sessionId: session, timeOut, silence }),
    ]);
  }

  #hasLocalSessions(server: Party): boolean {
    return this.context.zooCfgs.of(server).localSessionsEnabled;
  }

  #trackerOf(party: Party): ExpectedSessionTracker | undefined {
    return this.#leaders.get(party) ?? this.#learners.get(party);
  }

  #newTracker(party: Party): ExpectedSessionTracker {
    return new ExpectedSessionTracker(this.context.now, this.#clocks.of(party), this.#tolerance);
  }

  #reportsOf(learner: Party): LearnerReports {
    return this.#reports.getOrInsertComputed(learner, newReports);
  }
}

const newReports = (): LearnerReports => new LearnerReports();
