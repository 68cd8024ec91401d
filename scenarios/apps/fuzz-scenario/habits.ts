import { getOrAdd } from '../../../sim/kernel/get-or-add.ts';
import { programOf } from '../../../sim/plan/java-clients.ts';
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
  /** By the index of the client, and by the method. */
  readonly #fakeCalls = new Map<number, Record<string, number>>();

  constructor({ clients }: RunPlan) {
    this.#clients = clients;
  }

  onEvent(_at: number, party: Party, event: TraceEvent): void {
    const main = this.#mainOf(party);
    if (main === undefined) return;
    if (event.type === 'connected' || event.type === 'connectFailed') this.#usingZooKeeper.add(main);
    if (event.type === 'entered') this.#entering.add(main);
    if (event.type === 'fakeCalling') {
      const calls = getOrAdd(this.#fakeCalls, clientIndex(party), (): Record<string, number> => ({}));
      calls[event.method] = (calls[event.method] ?? 0) + 1;
    }
    if (event.type !== 'streamOpened' && event.type !== 'streamFailed') return;
    const other = this.#mainOf(event.to);
    if (other !== undefined) this.#pairs.add(`${main} ${other}`).add(`${other} ${main}`);
  }

  #mainOf(party: Party): string | undefined {
    const java = isClient(party) ? this.#clients[clientIndex(party)]?.java : undefined;
    return java && programOf(java);
  }

  /** If the code has sections and nobody has entered one, then anybody may do so after a fault. */
  habits(hasSections: boolean): readonly ClientHabits[] {
    const all = this.#clients.flatMap(({ name, java }, index) =>
      java ? [{ name, main: programOf(java), fakeCalls: this.#fakeCalls.get(index) }] : [],
    );
    return all.map(({ name, main, fakeCalls }) => ({
      name,
      usesZooKeeper: this.#usingZooKeeper.has(main),
      entersSections: this.#entering.size === 0 ? hasSections : this.#entering.has(main),
      partners: all
        .filter((other) => other.name !== name && this.#pairs.has(`${main} ${other.main}`))
        .map((other) => other.name),
      ...(fakeCalls && { fakeCalls }),
    }));
  }
}
