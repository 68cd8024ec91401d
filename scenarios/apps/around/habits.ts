import type { RunPlan } from '../../../sim/plan/plan.ts';
import { clientIndex, isClient, type Party } from '../../../sim/trace/party.ts';
import type { TraceEvent, TraceSink } from '../../../sim/trace/trace-events.ts';
import type { ClientHabits } from '../../fuzz/generator/client-phase.ts';

/**
 * Learns from a run without added faults what the Java clients do. What one process does counts for all with the same
 * main class, because a standby does the same after a failover.
 */
export class HabitWatcher implements TraceSink {
  readonly #clients: RunPlan['clients'];
  readonly #usingZooKeeper = new Set<string>();
  readonly #entering = new Set<string>();
  readonly #pairs = new Set<string>();

  constructor({ clients }: RunPlan) {
    this.#clients = clients;
  }

  onEvent(_at: number, party: Party, event: TraceEvent): void {
    const main = this.#mainOf(party);
    if (main === undefined) return;
    if (event.type === 'connected' || event.type === 'connectFailed') this.#usingZooKeeper.add(main);
    if (event.type === 'entered') this.#entering.add(main);
    if (event.type !== 'streamOpened' && event.type !== 'streamFailed') return;
    const other = this.#mainOf(event.to);
    if (other !== undefined) this.#pairs.add(`${main} ${other}`).add(`${other} ${main}`);
  }

  #mainOf(party: Party): string | undefined {
    return isClient(party) ? this.#clients[clientIndex(party)]?.java?.main : undefined;
  }

  /** If the code has sections and nobody has entered one, then anybody may do so after a fault. */
  habits(hasSections: boolean): readonly ClientHabits[] {
    const all = this.#clients.flatMap(({ name, java }) => (java ? [{ name, main: java.main }] : []));
    return all.map(({ name, main }) => ({
      name,
      usesZooKeeper: this.#usingZooKeeper.has(main),
      entersSections: this.#entering.size === 0 ? hasSections : this.#entering.has(main),
      partners: all
        .filter((other) => other.name !== name && this.#pairs.has(`${main} ${other.main}`))
        .map((other) => other.name),
    }));
  }
}
