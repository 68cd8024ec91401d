/**
 * Estimates the CPU time that ZOOKEEPER-1669 would add to a run. Up to 3.4.10, NIOServerCnxnFactory.closeSession copies
 * and searches all of a server's connections, so N sessions that reconnect or end at once cost N² steps. It runs on the
 * one thread that reads all clients when a session reconnects, and on the one that answers them when a session ends.
 */
import type { SessionId } from '../../protocol/ids.ts';
import { Queue } from '../../protocol/queue.ts';
import type { EventHandlers } from '../judge/checkers/trace-reader.ts';
import { SHORTEST_OVERLOAD } from '../judge/metrics/load/overloads.ts';
import { fromMs, type Micros } from '../kernel/time.ts';
import { threadSpeed } from '../model/plan/data-times.ts';
import type { CpuPlan } from '../model/plan/environment-plan.ts';
import type { Party } from '../model/trace/party.ts';

/** The µs that one search spends per connection on a real 3.4.10, from `npm run tool -- cpu-costs renewals`. */
const COST_PER_CONNECTION = 0.14;
/** Searches within this time count as one burst. The Java client pauses for up to 2 s before it reconnects. */
const BURST = fromMs(2000);

/** One server's searches of the last `BURST`. The sessions that last connected to it stand for its connections. */
class ScannedServer {
  readonly sessions = new Set<SessionId>();
  readonly #scans = new Queue<{ readonly at: Micros; readonly connections: number }>();
  #visited = 0;

  /** Records a search, and returns how many connections all searches of this burst have visited. */
  scan(at: Micros): number {
    this.#scans.push({ at, connections: this.sessions.size });
    this.#visited += this.sessions.size;
    while ((this.#scans.first?.at ?? at) < at - BURST) this.#visited -= this.#scans.shift()?.connections ?? 0;
    return this.#visited;
  }
}

/** Notices when the searches of one burst would keep a server busy for long enough to count as an overload. */
export class ConnectionScans {
  readonly handlers: EventHandlers = {
    sessionAttached: (party, { sessionId, isNew }, at) => {
      for (const { sessions } of this.#servers.values()) sessions.delete(sessionId);
      this.#serverOf(party).sessions.add(sessionId);
      if (!isNew) this.#scan(party, at);
    },
    sessionExpired: (_party, { sessionId }) => void this.#expired.add(sessionId),
    applied: (party, { txn: { sessionId, body }, cause }, at) => {
      if (body.type === 'closeSession' && cause === 'commit') this.#onSessionEnded(party, sessionId, at);
    },
    stoppedServing: (party) => void this.#servers.delete(party),
    started: (party) => void this.#servers.delete(party),
  };
  readonly #servers = new Map<Party, ScannedServer>();
  readonly #expired = new Set<SessionId>();
  readonly #costPerConnection: number;
  readonly #onOverload: () => void;

  /** With unlimited cores, the scenario has said that work takes no time. */
  constructor(cpu: CpuPlan | undefined, onOverload: () => void) {
    this.#onOverload = onOverload;
    this.#costPerConnection = cpu === undefined ? 0 : COST_PER_CONNECTION / threadSpeed(cpu);
  }

  /** FinalRequestProcessor.processRequest searches on every server, except the one whose client asked for the close. */
  #onSessionEnded(party: Party, sessionId: SessionId, at: Micros): void {
    const wasConnected = this.#serverOf(party).sessions.delete(sessionId);
    if (!wasConnected || this.#expired.has(sessionId)) this.#scan(party, at);
  }

  #scan(party: Party, at: Micros): void {
    if (this.#serverOf(party).scan(at) * this.#costPerConnection >= SHORTEST_OVERLOAD) this.#onOverload();
  }

  #serverOf(party: Party): ScannedServer {
    return this.#servers.getOrInsertComputed(party, () => new ScannedServer());
  }
}
