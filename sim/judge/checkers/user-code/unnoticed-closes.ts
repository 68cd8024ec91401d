import { isSessionOver } from '../../../../protocol/client-events.ts';
import type { TxnBody } from '../../../../protocol/database/txn.ts';
import type { SessionId } from '../../../../protocol/ids.ts';
import { fromMs, type Micros, micros } from '../../../kernel/time.ts';
import type { Party } from '../../../model/trace/party.ts';
import type { EventOf } from '../../../model/trace/trace-events.ts';
import { ContextReader } from '../checker.ts';
import type { EventHandlers } from '../trace-reader.ts';

/** A session as one client process sees it. */
interface Session {
  isConnected: boolean;
  /** Set once the fault `expire` has hit the process: all sessions that were connected then, including this one. */
  struckWith?: readonly SessionId[] | undefined;
  /** The period in which the process couldn't know that the session was closed. */
  unnoticed?: Period;
}

interface Period {
  readonly from: Micros;
  to: Micros;
}

class Process {
  readonly sessions = new Map<SessionId, Session>();
  /** Oldest first. */
  readonly periods: Period[] = [];
}

/**
 * Knows when a client can't tell that its session has ended. A client gives up a silent connection before its session
 * can time out. But the fault `expire` closes a session at once, and another fault may keep that news from the client.
 * This lasts until that session's connection ends, and at most for the session timeout. If a process has several
 * sessions and only some have created ephemerals, the others hold no lock and excuse nothing.
 */
export class UnnoticedCloses extends ContextReader {
  readonly handlers: EventHandlers = {
    fault: (_party, { kind, struck }) => {
      if (kind === 'expire') for (const party of struck) this.#onStruck(party);
    },
    keeperState: (party, event) => this.#onState(party, event),
    crashed: (party) => void this.#processes.delete(party),
    // The session has survived the fault, and is now timing out in the usual way.
    sessionExpired: (_party, { sessionId }) => {
      for (const [, session] of this.#viewsOf(sessionId)) session.struckWith = undefined;
    },
    committed: () => this.#onCommitted(),
    established: () => this.#onCommitted(),
  };
  readonly #timeouts = new Map<SessionId, Micros>();
  readonly #withEphemerals = new Set<SessionId>();
  readonly #processes = new Map<Party, Process>();

  /** For how long, between `since` and now, the client couldn't know that one of its sessions was closed. */
  timeOf(party: Party, since: Micros): Micros {
    let total = 0;
    let countedUntil: number = since;
    for (const { from, to } of this.#processes.get(party)?.periods ?? []) {
      const until = Math.min(to, this.context.now);
      total += Math.max(0, until - Math.max(from, countedUntil));
      countedUntil = Math.max(countedUntil, until);
    }
    return micros(total);
  }

  #onStruck(party: Party): void {
    const sessions = [...(this.#processes.get(party)?.sessions ?? [])];
    const connected = sessions.flatMap(([id, { isConnected }]) => (isConnected ? [id] : []));
    for (const [id, session] of sessions) session.struckWith = [id, ...connected];
  }

  #onState(party: Party, { state, sessionId }: EventOf<'keeperState'>): void {
    const { sessions } = this.#processes.getOrInsertComputed(party, () => new Process());
    const session = sessions.getOrInsert(sessionId, { isConnected: false });
    session.isConnected = state === 'SyncConnected';
    if (session.unnoticed !== undefined)
      session.unnoticed.to = micros(Math.min(session.unnoticed.to, this.context.now));
    if (isSessionOver(state)) sessions.delete(sessionId);
  }

  #onCommitted(): void {
    for (const { body, sessionId } of this.context.log.added) {
      if (body.type === 'createSession') this.#timeouts.set(sessionId, fromMs(body.timeOut));
      if (createsEphemeral(body)) this.#withEphemerals.add(sessionId);
      if (body.type === 'closeSession') this.#onClosed(sessionId);
    }
  }

  #onClosed(id: SessionId): void {
    const { now } = this.context;
    for (const [process, session] of this.#viewsOf(id)) {
      const { isConnected, struckWith } = session;
      if (!isConnected || struckWith === undefined || !this.#mayHoldLock(id, struckWith)) continue;
      session.struckWith = undefined;
      session.unnoticed = { from: now, to: micros(now + (this.#timeouts.get(id) ?? 0)) };
      process.periods.push(session.unnoticed);
    }
    this.#timeouts.delete(id);
  }

  #mayHoldLock(session: SessionId, all: readonly SessionId[]): boolean {
    return this.#withEphemerals.has(session) || !all.some((other) => this.#withEphemerals.has(other));
  }

  /** The processes that use this session. There's more than one if a client passes its session on to another. */
  #viewsOf(id: SessionId): readonly (readonly [Process, Session])[] {
    return [...this.#processes.values()].flatMap((process) => {
      const session = process.sessions.get(id);
      return session === undefined ? [] : [[process, session] as const];
    });
  }
}

const createsEphemeral = (body: TxnBody): boolean =>
  body.type === 'multi' ? body.txns.some(createsEphemeral) : 'ephemeral' in body && body.ephemeral;
