import type { EnsembleConfig } from '../../../protocol/config.ts';
import type { Txn } from '../../../protocol/database/txn.ts';
import type { Sid } from '../../../protocol/ids.ts';
import { configurationIn, initialConfiguration, type Configuration } from '../../../protocol/membership.ts';
import { createVerifier, type QuorumVerifier } from '../../../protocol/quorum.ts';
import { NO_TXNS, type Zxid } from '../../../protocol/zxid.ts';
import type { TraceEvent, TraceEventType, EnvironmentEvent } from '../../../sim/model/trace/trace-events.ts';
import { firstStatus, type ServerStatus, statusAfter } from './server-status.ts';
import type { LaneState, LogNote } from './timeline-rows.ts';
import type { Party } from '../../../sim/model/trace/party.ts';
import { definitionOf } from '../../../sim/model/catalogues/fault-kinds.ts';

interface Server {
  readonly sid: Sid;
  status: ServerStatus;
  /** The server's own idea of a quorum, if it was started with another zoo.cfg than the first one. */
  verifier: QuorumVerifier | undefined;
}

const CHANGES: ReadonlySet<TraceEventType> = new Set<TraceEventType>([
  ...(['started', 'crashed', 'exited', 'paused', 'resumed', 'state'] as const),
]);

const ENSEMBLE_ROLES: ReadonlySet<ServerStatus['role']> = new Set([
  'LEADING',
  'FOLLOWING',
  'OBSERVING',
] as const);

/** Whether the event gives a server another state. */
export const changesLane = (event: TraceEvent | LogNote): boolean =>
  event.type === 'logNote' ? event.state !== undefined : CHANGES.has(event.type);

/** Knows the state that the column of each server shows. */
export class ServerLanes {
  readonly #servers: readonly Server[];
  readonly #ensemble: EnsembleConfig;
  readonly #seesAll: boolean;
  #verifier: QuorumVerifier;
  /** The configuration that the last reconfig txn has proposed. */
  #proposed: Configuration | undefined = undefined;

  /** `seesAll` is false for logs: a state is then unknown until a line gives it, and no quorums are computed. */
  constructor(ensemble: EnsembleConfig, seesAll = true) {
    this.#seesAll = seesAll;
    this.#ensemble = ensemble;
    this.#verifier = createVerifier(initialConfiguration(ensemble));
    this.#servers = ensemble.servers.map(({ sid }) => ({
      sid,
      status: firstStatus(!seesAll),
      verifier: undefined,
    }));
  }

  onEvent(index: number, event: TraceEvent | LogNote): void {
    const server = this.#servers[index];
    if (server === undefined) return;
    server.status = statusAfter(server.status, event);
    if (event.type === 'started') server.verifier = undefined;
    if (event.type !== 'reconfigured') return;
    if (event.version === NO_TXNS) server.verifier = this.#verifierOf(event.voters);
    else this.#onReconfigured(event.version);
  }

  #verifierOf(voters: readonly Sid[]): QuorumVerifier {
    // A voter may have been an observer in the first zoo.cfg.
    const servers = this.#ensemble.servers
      .filter(({ sid }) => voters.includes(sid))
      .map((server) => ({ ...server, learnerType: 'PARTICIPANT' as const }));
    return createVerifier({ ...initialConfiguration({ ...this.#ensemble, servers }), servers });
  }

  /** Adopts the proposed configuration. Other versions are ignored: the first leader sets one without a txn. */
  #onReconfigured(version: Zxid): void {
    if (version === this.#proposed?.version) this.#verifier = createVerifier(this.#proposed);
  }

  onProposed({ body }: Txn): void {
    if (body.type === 'reconfig') this.#proposed = configurationIn(body);
  }

  leaderOf(index: number): Sid | undefined {
    return this.#servers[index]?.status.leader;
  }

  isLeading(index: number): boolean {
    return this.#servers[index]?.status.role === 'LEADING';
  }

  now(): LaneState[] {
    return this.#servers.map((server) => {
      const { role, phase, isPaused } = server.status;
      if (role !== 'DOWN' && isPaused) return 'PAUSED';
      if (!this.#seesAll || !ENSEMBLE_ROLES.has(role)) return role;
      if (role === 'LEADING' && !this.#hasQuorum(server)) return 'NO_QUORUM';
      return phase === 'BROADCAST' ? role : 'NOT_SERVING';
    });
  }

  #hasQuorum({ sid, verifier = this.#verifier }: Server): boolean {
    const followers = this.#servers.filter(
      ({ status: { role, isPaused, leader } }) => role === 'FOLLOWING' && !isPaused && leader === sid,
    );
    return verifier.containsQuorum(new Set([sid, ...followers.map((follower) => follower.sid)]));
  }
}

type FaultEvent = Extract<EnvironmentEvent, { type: 'fault' | 'faultEnded' }>;
type ClockChanged = Extract<EnvironmentEvent, { type: 'clockChanged' }>;

/**
 * Knows whether the network, a disk or a clock has a fault at the moment. Then the rows of the timeline have a
 * bar at the margin. Crashes and pauses do not count, because the columns of their servers show them.
 */
export class LastingFaults {
  /** Counts the lasting faults by their entry in the timeline. */
  readonly #lasting = new Map<string, number>();
  /** The rates of the clocks that the scenario gives a server. Without an entry, they are 1. */
  readonly #usualRates = new Map<Party, string>();
  readonly #wrongClocks = new Set<Party>();
  #isBeforeClockFaults = true;

  get any(): boolean {
    return this.#lasting.size > 0 || this.#wrongClocks.size > 0;
  }

  onFault({ type, kind, text }: FaultEvent): void {
    if (kind === 'heal') return this.clear();
    if (kind === 'clock') this.#isBeforeClockFaults = false;
    if (kind === 'pause' || definitionOf(kind).lasts !== 'always') return;
    const count = (this.#lasting.get(text) ?? 0) + (type === 'fault' ? 1 : -1);
    if (count > 0) this.#lasting.set(text, count);
    else this.#lasting.delete(text);
  }

  /** Tracks which clocks run at a wrong rate. A clock that was only set to another time is no lasting fault. */
  onClock(party: Party, { elapsedRate, wallRate }: ClockChanged): void {
    const rates = `${elapsedRate}/${wallRate}`;
    if (this.#isBeforeClockFaults) this.#usualRates.set(party, rates);
    else if (rates === (this.#usualRates.get(party) ?? '1/1')) this.#wrongClocks.delete(party);
    else this.#wrongClocks.add(party);
  }

  /** All faults have been healed. */
  clear(): void {
    this.#lasting.clear();
    this.#wrongClocks.clear();
  }
}
