import type { Sid } from '../../../protocol/ids.ts';
import { isLeaderSilent, Reason } from '../../../protocol/reasons.ts';
import { definitionOf } from '../../model/catalogues/fault-kinds.ts';
import type { Injection } from '../../world/faults/fault-runner.ts';
import { separates } from '../../world/faults/health.ts';
import { isServer, type Party } from '../../model/trace/party.ts';
import type { TraceEvent } from '../../model/trace/trace-events.ts';
import type { ObservedCluster } from './service-state.ts';
import { isIn } from '../../kernel/groups.ts';

/** After one of these events, a process is in trouble until it next serves or connects. */
export const TROUBLE_EVENTS = ['crashed', 'exited', 'heldBack', 'handshakeRefused'] as const;

/**
 * A leader steps down, or a learner or client has waited in vain. A learner whose connection to a leader just closes is
 * not among them, because that happens in many a first election.
 */
function givesUp(event: TraceEvent): boolean {
  if (event.type === 'keeperState') return event.reason === Reason.SERVER_SILENT || event.state === 'Expired';
  return event.type === 'state' && (event.from === 'LEADING' || isLeaderSilent(event.reason));
}

/**
 * Tells a disturbed start from a slow one. The time before the first service is an outage only while something hinders
 * the processes that it needs. That is no cause yet; the chain of the outage finds those.
 */
export class Troubles {
  readonly #cluster: ObservedCluster;
  readonly #troubled = new Set<Party>();
  /** The servers of `startLater` that have not started. */
  readonly #late: Set<Party>;

  constructor(cluster: ObservedCluster) {
    this.#cluster = cluster;
    this.#late = new Set(cluster.plan.startLater);
  }

  onEvent(party: Party, event: TraceEvent): void {
    const { type } = event;
    if (givesUp(event) || TROUBLE_EVENTS.some((one) => one === type)) this.#troubled.add(party);
    else if (type === 'started') this.#late.delete(party);
    else if (type === 'serving') this.#troubled.delete(party);
  }

  hinderEnsemble(): boolean {
    const { processes } = this.#cluster;
    const started = processes.servers.filter(({ party }) => !this.#late.has(party));
    return !processes.isQuorum(started) || this.#hinder(processes.participants.map(({ party }) => party));
  }

  hinderClient(client: Party, servers: readonly Sid[]): boolean {
    return servers.every((sid) => this.#late.has(sid)) || this.#hinder([client, ...servers]);
  }

  #hinder(parties: readonly Party[]): boolean {
    const strikes = (fault: Injection): boolean => {
      const { actsOn, cause } = definitionOf(fault.entry.fault.kind);
      if (cause === undefined || fault.endedAt < this.#cluster.queue.now) return false;
      if (actsOn !== 'network') return parties.some((party) => isIn(fault.targets, party));
      const others = parties.every(isServer)
        ? parties
        : this.#cluster.processes.servers.map(({ party }) => party);
      return parties.some((one) => others.some((other) => one !== other && separates(fault, one, other)));
    };
    return (
      parties.some((party) => this.#troubled.has(party)) || this.#cluster.faults.injections.some(strikes)
    );
  }
}
