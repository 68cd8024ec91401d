import type { SessionId } from '../../../protocol/ids.ts';
import type { Micros } from '../../kernel/time.ts';
import { localSessionKept } from './sessions-and-ephemerals.rules.ts';
import type { Server } from './roles.ts';

export interface LocalSession {
  /** The last time at which the server may have touched it. */
  touched: Micros;
  /** The longest timeout that its client has asked for. */
  timeOut: Micros;
}

/** The local sessions of a server in its present role. Each expires within a tick after its timeout (ExpiryQueue). */
export class LocalSessions {
  readonly #server: Server;
  readonly #sessions = new Map<SessionId, LocalSession>();

  constructor(server: Server) {
    this.#server = server;
  }

  get(session: SessionId): LocalSession | undefined {
    return this.#sessions.get(session);
  }

  add(session: SessionId): void {
    this.#sessions.set(session, { touched: this.#server.now, timeOut: 0 });
  }

  /** It has expired, is being closed, or has become a global session. */
  remove(sessionId: SessionId): void {
    const server = this.#server;
    const session = this.#sessions.get(sessionId);
    if (session === undefined) return;
    this.#sessions.delete(sessionId);
    const { touched, timeOut } = session;
    if (!server.isOverdue(touched, timeOut + server.tick) || server.mayHave('sessionsExpireByWallClock'))
      return;
    const facts = { server: server.party, sessionId, timeOut, silence: server.runningSince(touched) };
    server.fail('sessions-and-ephemerals', localSessionKept.with(facts), { sessions: [sessionId] });
  }

  /** The role, the process or the run has ended. */
  clear(): void {
    for (const session of this.#sessions.keys()) this.remove(session);
  }
}
