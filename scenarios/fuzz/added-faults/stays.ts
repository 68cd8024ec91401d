import { matcherOf } from '../../../sim/model/trace/subjects.ts';
import type { TraceEvent } from '../../../sim/model/trace/trace-events.ts';
import type { ObservedSteps, Stay } from './steps.ts';

/** The most sections to measure. Sections with computed names are all alike, so a few of them are enough. */
const MAX_SECTIONS = 20;

/** One stay of a client in a section. `depth` counts nested entries by the same client. */
interface Visit {
  readonly fromMs: number;
  readonly overlapMs: number;
  depth: number;
}

/** Measures how long clients stay in their sections. */
export class Stays {
  /** The visits that have not ended, by client and by section. */
  readonly #open = new Map<string, Map<string, Visit>>();
  readonly #longest = new Map<string, Stay>();
  /** The patterns of the sections declared with `needsNoRival` or `mayBeShort`. No stay in them is too short. */
  readonly #exempt = new Set<string>();
  /** The patterns of `group`. The longest stay of a group stands for all. */
  readonly #groups = new Set<string>();
  #overlapMs = 0;

  onEvent(atMs: number, client: string, event: TraceEvent): void {
    const visits = this.#open.getOrInsertComputed(client, () => new Map<string, Visit>());
    if (event.type === 'stated' && ['needsNoRival', 'mayBeShort'].includes(event.word))
      this.#exempt.add(event.names);
    if (event.type === 'stated' && event.word === 'group') this.#groups.add(event.names);
    if (event.type === 'crashed') visits.clear();
    if (event.type === 'entered') {
      const { section, overlapMs } = event;
      visits.getOrInsertComputed(section, () => ({ fromMs: atMs, overlapMs, depth: 0 })).depth++;
      this.#overlapMs = Math.max(this.#overlapMs, overlapMs);
    }
    if (event.type !== 'left') return;
    const visit = visits.get(event.section);
    if (visit === undefined || --visit.depth > 0) return;
    visits.delete(event.section);
    if (visit.overlapMs > 0) this.#add(event.section, visit, atMs);
  }

  isInSection(client: string): boolean {
    return (this.#open.get(client)?.size ?? 0) > 0;
  }

  #add(section: string, { fromMs, overlapMs }: Visit, toMs: number): void {
    const known = this.#longest.get(section);
    const ms = Math.round(toMs - fromMs);
    if (known === undefined ? this.#longest.size < MAX_SECTIONS : ms > known.ms)
      this.#longest.set(section, { section, ms, overlapMs });
  }

  /** The longest stays up to `endMs`. A visit that is still open might never end, so it can only lengthen a stay. */
  until(endMs: number): Pick<ObservedSteps, 'stays' | 'overlapMs'> {
    for (const visits of this.#open.values())
      for (const [section, visit] of visits) if (this.#longest.has(section)) this.#add(section, visit, endMs);
    const matchers = [...this.#exempt].map(matcherOf);
    const groups = [...this.#groups].map(matcherOf);
    const all = [...this.#longest.values()].filter(
      ({ section }) => !matchers.some((one) => one.test(section)),
    );
    const isOutdone = ({ section, ms }: Stay): boolean =>
      groups.some(
        (group) => group.test(section) && all.some((other) => group.test(other.section) && other.ms > ms),
      );
    const stays = all.filter((stay) => !isOutdone(stay));
    return { stays, overlapMs: this.#overlapMs };
  }
}
