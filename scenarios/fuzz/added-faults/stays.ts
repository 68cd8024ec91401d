import { groupBy } from '../../../sim/kernel/groups.ts';
import { matcherOf } from '../../../sim/model/trace/subjects.ts';
import type { TraceEvent } from '../../../sim/model/trace/trace-events.ts';
import { type ObservedSteps, type Stay, WAIT_DELAY_MS } from './steps.ts';

/** The most sections to measure, and the most entries into each. Computed names are all alike, so a few are enough. */
const MAX = { sections: 20, entries: 6 };

type Ending = NonNullable<Stay['endsWith']>;

/** If the stays in a section end differently, the first of these counts, because it excuses the most in a stretch. */
const ENDINGS: readonly Ending[] = ['request', 'report', 'wait'];

/** One stay of a client in a section. `depth` counts nested entries by the same client. */
interface Visit {
  readonly fromMs: number;
  readonly overlapMs: number;
  depth: number;
  lastRequestMs: number;
  lastReportMs: number;
}

/** Measures how long clients stay in their sections, and how their work there ends. */
export class Stays {
  /** The visits that have not ended, by client and by section. */
  readonly #open = new Map<string, Map<string, Visit>>();
  readonly #stays = new Map<string, Stay>();
  /** The patterns of the sections declared with `needsNoRival` or `mayBeShort`. Their work is never stretched. */
  readonly #exempt = new Set<string>();
  /** The patterns of `group`. The sections of a group are stretched together. */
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
      const begun = { fromMs: atMs, overlapMs, depth: 0, lastRequestMs: -Infinity, lastReportMs: -Infinity };
      visits.getOrInsert(section, begun).depth++;
      this.#overlapMs = Math.max(this.#overlapMs, overlapMs);
    }
    for (const visit of visits.values()) {
      if (event.type === 'invoked' || event.type === 'fakeCalling') visit.lastRequestMs = atMs;
      if (event.type === 'reported' || event.type === 'tokenUsed') visit.lastReportMs = atMs;
    }
    if (event.type !== 'left') return;
    const visit = visits.get(event.section);
    if (visit === undefined || --visit.depth > 0) return;
    visits.delete(event.section);
    this.#add(event.section, visit, atMs);
  }

  isInSection(client: string): boolean {
    return (this.#open.get(client)?.size ?? 0) > 0;
  }

  #add(section: string, visit: Visit, toMs: number): void {
    const known = this.#stays.get(section);
    if (known === undefined && this.#stays.size >= MAX.sections) return;
    const { fromMs, overlapMs } = visit;
    const stay = {
      section,
      ms: Math.round(toMs - fromMs),
      overlapMs,
      endsWith: endingOf(visit, toMs),
      entriesMs: [Math.ceil(fromMs)],
    };
    this.#stays.set(section, joined(section, known === undefined ? [stay] : [known, stay]));
  }

  /** The longest stays up to `endMs`. A visit that is still open might never end, so it can only lengthen a stay. */
  until(endMs: number): Pick<ObservedSteps, 'stays' | 'overlapMs'> {
    for (const visits of this.#open.values())
      for (const [section, visit] of visits) if (this.#stays.has(section)) this.#add(section, visit, endMs);
    const exempt = [...this.#exempt].map(matcherOf);
    const isExempt = (section: string): boolean => exempt.some((one) => one.test(section));
    const all = [...this.#stays.values()];
    // The pattern of a group mustn't stretch a member that's exempt.
    const groups = [...this.#groups].filter(
      (group) => !all.some(({ section }) => matcherOf(group).test(section) && isExempt(section)),
    );
    const byName = groupBy(
      all.filter(({ section }) => !isExempt(section)),
      ({ section }) => groups.find((group) => matcherOf(group).test(section)) ?? section,
    );
    return { stays: [...byName].map(([name, stays]) => joined(name, stays)), overlapMs: this.#overlapMs };
  }
}

function endingOf({ fromMs, lastRequestMs, lastReportMs }: Visit, toMs: number): Ending {
  if (lastRequestMs > (fromMs + toMs) / 2) return 'request';
  return lastReportMs > Math.max(fromMs, toMs - WAIT_DELAY_MS) ? 'report' : 'wait';
}

const joined = (section: string, stays: readonly Stay[]): Stay => ({
  section,
  ms: Math.max(...stays.map(({ ms }) => ms)),
  overlapMs: Math.max(...stays.map(({ overlapMs }) => overlapMs)),
  endsWith: ENDINGS.find((ending) => stays.some(({ endsWith }) => endsWith === ending)) ?? 'wait',
  entriesMs: stays
    .flatMap(({ entriesMs = [] }) => entriesMs)
    .sort((a, b) => a - b)
    .slice(0, MAX.entries),
});
