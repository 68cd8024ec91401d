import { ErrorCode } from '../errors.ts';
import type { SessionId } from '../ids.ts';
import type { SessionOwner } from '../processors/request.ts';
import type { ServerContext } from '../server-context.ts';
import type { LocalSessionTracker } from './local-session-tracker.ts';
import { SessionTracker, type TrackedSessionView } from './session-tracker.ts';

type Context = Pick<ServerContext, 'host' | 'timers' | 'config' | 'release' | 'database'>;

/** LeaderSessionTracker: the global sessions, and the local sessions of the leader's own clients. */
export class LeaderSessionTracker {
  readonly #context: Context;
  readonly #global: SessionTracker;
  /** Undefined if all sessions are global. */
  readonly #local: LocalSessionTracker | undefined;
  /** Global sessions that have ended in this term. Only with local sessions: see checkSession. */
  readonly #ended = new Set<SessionId>();

  constructor(
    context: Context,
    onExpired: (sessionId: SessionId, timeOut: number) => void,
    local?: LocalSessionTracker,
  ) {
    const { sessionsWithTimeouts } = context.database;
    this.#global = new SessionTracker(context, 'sessions/expiry', onExpired, sessionsWithTimeouts);
    this.#context = context;
    this.#local = local;
  }

  get view(): readonly TrackedSessionView[] {
    return this.#global.view;
  }

  stop(): void {
    this.#global.stop();
  }

  /** Tracks a global session. */
  trackSession(id: SessionId, timeOut: number): void {
    this.#global.trackSession(id, timeOut);
  }

  isGlobalSession(id: SessionId): boolean {
    return this.#global.timeOutOf(id) !== undefined;
  }

  /** Returns false for a session that is unknown or closing. */
  touchSession(id: SessionId, timeOut: number): boolean {
    return this.#local?.touchSession(id, timeOut) === true || this.#global.touchSession(id, timeOut);
  }

  setSessionClosing(id: SessionId): void {
    this.#context.host.note({ type: 'sessionStep', sessionId: id, step: 'closing' });
    this.#global.setSessionClosing(id);
  }

  removeSession(id: SessionId): void {
    if (this.isGlobalSession(id))
      this.#context.host.note({ type: 'sessionStep', sessionId: id, step: 'closed' });
    if (this.#local !== undefined && this.isGlobalSession(id)) this.#ended.add(id);
    this.#local?.removeSession(id);
    this.#global.removeSession(id);
  }

  setOwner(id: SessionId, owner: SessionOwner): void {
    if (this.#local?.isLocalSession(id) === true) this.#local.setOwner(id, owner);
    else this.#global.setOwner(id, owner);
  }

  /**
   * Returns OK, SESSIONEXPIRED or SESSIONMOVED. An unknown session may be a local one of another server.
   * Differs: a global session that has ended is not taken for a local one. Otherwise a write that its last server
   * forwards late would still take effect (ZABSIM-35).
   */
  checkSession(id: SessionId, owner: SessionOwner | undefined): ErrorCode {
    const local = this.#local?.checkSession(id, owner) ?? ErrorCode.UNKNOWNSESSION;
    // During its upgrade a session can be both.
    if (local === ErrorCode.OK ? !this.isGlobalSession(id) : local !== ErrorCode.UNKNOWNSESSION) return local;
    const global = this.#global.checkSession(id, owner);
    if (global !== ErrorCode.UNKNOWNSESSION) return global;
    const hasEnded = this.#ended.has(id) && !this.#context.release.endedSessionsPassAsLocal;
    const isElsewhere = this.#local?.isFromHere(id) === false && !hasEnded;
    return isElsewhere ? ErrorCode.OK : ErrorCode.SESSIONEXPIRED;
  }

  /** Only a global session may have ephemeral nodes. */
  checkGlobalSession(id: SessionId, owner: SessionOwner | undefined): ErrorCode {
    const global = this.#global.checkSession(id, owner);
    return global === ErrorCode.UNKNOWNSESSION ? ErrorCode.SESSIONEXPIRED : global;
  }
}
