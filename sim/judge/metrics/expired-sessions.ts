import { Reason } from '../../../protocol/reasons.ts';
import type { SessionId } from '../../../protocol/ids.ts';
import type { Zxid } from '../../../protocol/zxid.ts';
import { toMs, type Micros } from '../../kernel/time.ts';
import type { RunPlan } from '../../model/plan/plan.ts';
import { partyNames } from '../../model/plan/party-names.ts';
import type { Party, PartyNames } from '../../model/trace/party.ts';
import type { EventOf, TraceEvent } from '../../model/trace/trace-events.ts';
import type { ExpiredSession } from '../../model/trace/result.ts';
import { type EventHandlers, SelectiveReader } from '../checkers/trace-reader.ts';
import { addTo, type Multimap, removeFrom } from '../../../protocol/multimap.ts';

type EndReason = ExpiredSession['why'] | 'closed';

interface Session {
  readonly id: SessionId;
  timeoutMs: number;
  /** Undefined if no client has learned of the session, for example because it crashed too early. */
  client: Party | undefined;
  /** The server to which its client has last connected. */
  server: Party | undefined;
  /** Whether the session has a createSession txn, so that only another txn ends it. A local session has none. */
  isGlobal: boolean;
  /** The critical sections that the client's code is in with this session. A crash or exit does not clear them. */
  sections: readonly string[];
  /** The client's process has exited on purpose, or lost its power, while the session was connected. */
  isAbandoned?: true;
  end: { readonly atMs: number; why: EndReason; readonly sections: readonly string[] } | undefined;
  /** The effects of the session's closeSession txn. */
  closed: Required<Pick<ExpiredSession, 'closedAtMs' | 'ephemerals'>> | undefined;
}

const newSession = (id: SessionId): Session => ({
  id,
  timeoutMs: 0,
  isGlobal: false,
  sections: [],
  client: undefined,
  server: undefined,
  end: undefined,
  closed: undefined,
});

interface CloseSession {
  readonly leader: Party;
  readonly zxid: Zxid;
  /** No later leader has been established since the proposal, so the next leader may still inherit this txn. */
  isOfNewestLeader: boolean;
  readonly session: Session;
  readonly why: EndReason;
  readonly ephemerals: readonly string[];
}

/**
 * Finds out which sessions expired during the fault phase, whether or not their clients learned of it. A session ends
 * when its closeSession is committed, and not when the leader decides to expire it: if the leader dies in between, the
 * next one gives the session its whole timeout again. A session also ends if its client considers it expired earlier.
 *
 * After a split brain, both sides have a copy of each session. An expiry on the side without the client is ignored.
 */
export class ExpiredSessions extends SelectiveReader {
  readonly handlers: EventHandlers = {
    proposed: (party, event) => this.#onProposed(party, event),
    committed: (party, { zxid }, at) => this.#onCommitted(at, party, zxid),
    established: (party, event, at) => this.#onEstablished(at, party, event),
    sessionAttached: (server, { sessionId, timeOut }) =>
      void Object.assign(this.#session(sessionId), { timeoutMs: timeOut, server }),
    sessionExpired: (party, { sessionId }, at) => this.#onSessionExpired(at, party, this.#session(sessionId)),
    keeperState: (party, event, at) => this.#onKeeperState(at, party, event),
    entered: (party, { section }) => this.#setSections(party, (sections) => [...sections, section]),
    left: (party, { section }) =>
      this.#setSections(party, (sections) =>
        sections.filter((_, index) => index !== sections.lastIndexOf(section)),
      ),
    crashed: (party, event) => this.#onCrashed(party, event),
    settlingBegan: () => void (this.#isOver = true),
  };

  readonly #nameOf: PartyNames;
  readonly #areApart: (one: Party, other: Party) => boolean;
  readonly #sessions = new Map<SessionId, Session>();
  /** The sessions that have ended, oldest first. */
  readonly #ended: Session[] = [];
  /** The sessions that each client is connected with. */
  readonly #connected: Multimap<Party, Session> = new Map();
  /** The last session of each client. */
  readonly #lastOf = new Map<Party, Session>();
  /** The sessions that a leader has decided to expire because their clients were silent, with that leader. */
  readonly #silent = new Map<SessionId, Party>();
  /** The closeSession txns that leaders have proposed and not committed. */
  readonly #proposed = new Set<CloseSession>();
  readonly #proposedByZxid: Multimap<Zxid, CloseSession> = new Map();
  #epoch = 0;
  #isOver = false;

  constructor(plan: RunPlan, areApart: (one: Party, other: Party) => boolean = () => false) {
    super();
    this.#areApart = areApart;
    this.#nameOf = partyNames(plan);
  }

  /** The expired sessions, in order of time. */
  get result(): readonly ExpiredSession[] {
    return this.#ended.flatMap(({ id, client, timeoutMs, end, closed, isAbandoned }) => {
      if (client === undefined || end === undefined || end.why === 'closed') return [];
      const { atMs, why, sections } = end;
      const session = { client: this.#nameOf(client), sessionId: id, atMs, timeoutMs, why, sections };
      return [{ ...session, ephemerals: [], ...closed, ...(isAbandoned && { abandoned: isAbandoned }) }];
    });
  }

  override onEvent(at: Micros, party: Party, event: TraceEvent): void {
    if (!this.#isOver) super.onEvent(at, party, event);
  }

  #session(id: SessionId): Session {
    return this.#sessions.getOrInsertComputed(id, newSession);
  }

  /** The session keeps its critical sections, because it still holds the locks. The next process has a new session. */
  #onCrashed(client: Party, { isExit, hasLostPower }: EventOf<'crashed'>): void {
    this.#lastOf.delete(client);
    for (const session of this.#connected.get(client) ?? [])
      if ((isExit ?? hasLostPower) === true && session.end === undefined) session.isAbandoned = true;
    this.#connected.delete(client);
  }

  #setSections(client: Party, change: (sections: readonly string[]) => readonly string[]): void {
    const session = this.#lastOf.get(client);
    if (session !== undefined) session.sections = change(session.sections);
  }

  // ---------------------------------------------------------------------------------------- what servers do

  #hasOnlyCopy(leader: Party, { server }: Session): boolean {
    return server !== undefined && this.#areApart(leader, server);
  }

  #onSessionExpired(at: Micros, server: Party, session: Session): void {
    if (this.#hasOnlyCopy(server, session)) return;
    if (session.isGlobal) this.#silent.set(session.id, server);
    else this.#end(at, session, 'silent');
  }

  #onProposed(leader: Party, { epoch, txn: { zxid, sessionId, cxid, body } }: EventOf<'proposed'>): void {
    if (body.type === 'createSession') this.#session(sessionId).isGlobal = true;
    if (body.type !== 'closeSession' || this.#hasOnlyCopy(leader, this.#session(sessionId))) return;
    // Only the client's own closeSession has a cxid. One from the leader, or from a hijacker of the session, has 0.
    const imposed = this.#silent.get(sessionId) === leader ? 'silent' : 'takenOver';
    const why = cxid === 0 ? imposed : 'closed';
    const txn = { leader, zxid, session: this.#session(sessionId), why, ephemerals: body.paths } as const;
    const proposal = { ...txn, isOfNewestLeader: epoch >= this.#epoch };
    this.#proposed.add(proposal);
    addTo(this.#proposedByZxid, zxid, proposal);
  }

  #forget(txn: CloseSession): void {
    this.#proposed.delete(txn);
    removeFrom(this.#proposedByZxid, txn.zxid, txn);
  }

  #onCommitted(at: Micros, leader: Party, zxid: Zxid): void {
    for (const txn of this.#proposedByZxid.get(zxid) ?? []) if (txn.leader === leader) this.#close(at, txn);
  }

  /**
   * A proposal of the previous leader is committed now if the new leader has it. Otherwise only the previous leader can
   * still commit it, in a split brain.
   */
  #onEstablished(at: Micros, leader: Party, { epoch, lastZxid, standalone }: EventOf<'established'>): void {
    if (epoch < this.#epoch && !standalone) return;
    this.#epoch = epoch;
    for (const txn of this.#proposed) {
      if (this.#areApart(leader, txn.leader)) continue;
      if (txn.isOfNewestLeader && txn.zxid <= lastZxid) this.#close(at, txn);
      txn.isOfNewestLeader = false;
      if (txn.leader === leader) this.#forget(txn);
    }
    this.#silent.clear();
  }

  /** Ends the session. If it expires while its client closes it, there are two txns, and the second is ignored. */
  #close(at: Micros, txn: CloseSession): void {
    const { session, why, ephemerals } = txn;
    this.#forget(txn);
    if (session.closed !== undefined) return;
    session.closed = { closedAtMs: toMs(at), ephemerals };
    if (session.end?.why === 'refused') session.end.why = why;
    this.#end(at, session, why);
  }

  // ---------------------------------------------------------------------------------------- what clients hear

  #onKeeperState(at: Micros, client: Party, { state, sessionId, reason }: EventOf<'keeperState'>): void {
    const session = this.#session(sessionId);
    if (session.client !== undefined) removeFrom(this.#connected, session.client, session);
    if (state === 'SyncConnected' || state === 'ConnectedReadOnly') {
      session.client = client;
      addTo(this.#connected, client, session);
      this.#lastOf.set(client, session);
    } else if (state === 'Expired') {
      const refused = this.#silent.has(sessionId) ? 'silent' : 'refused';
      this.#end(at, session, reason === Reason.NOT_HEARD ? 'gaveUp' : refused);
    }
  }

  #end(at: Micros, session: Session, why: EndReason): void {
    if (session.end !== undefined) return;
    session.end = { atMs: toMs(at), why, sections: [...new Set(session.sections)] };
    this.#ended.push(session);
  }
}
