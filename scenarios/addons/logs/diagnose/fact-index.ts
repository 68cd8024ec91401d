/** Indexes the facts by type, server and time, so that no question about them needs a pass over all of them. */
import { sid, type Sid } from '../../../../protocol/ids.ts';
import { groupBy } from '../../../../sim/kernel/groups.ts';
import { lowerBound } from '../../../../sim/kernel/lower-bound.ts';
import { type Fact, lastTimeOf, type Logs, type Span } from '../facts.ts';
import { LONGEST_SILENCE_MS, SAME_EVENT_MS } from './thresholds.ts';

/** The id for lines that name no server. Ids below zero never leave this folder. */
export const UNNAMED = sid(-1);
/** Returns the id if it is a real one. */
export const named = (id: Sid | undefined): Sid | undefined => (id !== undefined && id >= 0 ? id : undefined);

export type FactType = Fact['type'];
export type FactOf<T extends FactType = FactType> = Fact & { readonly type: T; readonly sid: Sid };

export const distinct = <T>(values: readonly T[]): T[] => [...new Set(values)];
export const sidsOf = (items: readonly { readonly sid: Sid }[]): Sid[] =>
  distinct(items.map((one) => one.sid));
export const peersIn = (items: readonly { readonly peer: Sid }[]): Sid[] =>
  distinct(items.map(({ peer }) => peer));

/** Items in the order of their times. Every range includes both of its bounds. */
export class TimeSeries<T extends { readonly at: number }> {
  readonly all: readonly T[];
  readonly #times: readonly number[];

  constructor(items: readonly T[]) {
    this.all = items.toSorted((a, b) => a.at - b.at);
    this.#times = this.all.map(({ at }) => at);
  }

  first(from = -Infinity, to = Infinity): T | undefined {
    const item = this.all[lowerBound(this.#times, from)];
    return item !== undefined && item.at <= to ? item : undefined;
  }

  last(from = -Infinity, to = Infinity): T | undefined {
    const item = this.all[this.#countUntil(to) - 1];
    return item !== undefined && item.at >= from ? item : undefined;
  }

  between(from: number, to: number): T[] {
    return this.all.slice(lowerBound(this.#times, from), this.#countUntil(to));
  }

  around(at: number, ms = SAME_EVENT_MS): T[] {
    return this.between(at - ms, at + ms);
  }

  #countUntil(to: number): number {
    // The small addition includes the items at exactly this time.
    return lowerBound(this.#times, to + 0.01);
  }
}

function gapsBetween(spans: TimeSeries<{ at: number; to: number }>): FactIndex['gaps'] {
  const gaps = [];
  let end = spans.first()?.at ?? 0;
  for (const { at, to } of spans.all) {
    if (at - end > LONGEST_SILENCE_MS) gaps.push({ at: end, to: at });
    end = Math.max(end, to);
  }
  return new TimeSeries(gaps);
}

/** People quote a line once alone, and once more with its exception. */
const isBareCopy = (fact: Fact, next: Fact | undefined): boolean =>
  'error' in fact &&
  fact.error === '' &&
  next?.type === fact.type &&
  next.at === fact.at &&
  next.sid === fact.sid &&
  !('peer' in fact);

export class FactIndex {
  readonly logs: Logs;
  readonly span: Span;
  /** The servers that have a log. */
  readonly sids: readonly Sid[];
  /** The times of more than `LONGEST_SILENCE_MS` in which no server logged a line. */
  readonly gaps: TimeSeries<{ at: number; to: number }>;
  readonly #facts: readonly FactOf[];
  readonly #bySid: ReadonlyMap<Sid, readonly FactOf[]>;
  readonly #series = new Map<string, TimeSeries<FactOf>>();
  /** The times at which each server is known to have logged a line. */
  readonly #lines = new Map<Sid, TimeSeries<{ at: number }>>();
  readonly #spans = new Map<Sid, TimeSeries<{ at: number; to: number }>>();

  constructor(logs: Logs) {
    this.logs = logs;
    this.#facts = logs.facts
      .filter((fact, index) => !isBareCopy(fact, logs.facts[index + 1]))
      .map((fact) => (fact.sid === undefined ? { ...fact, sid: UNNAMED } : (fact as FactOf)));
    this.#bySid = groupBy(this.#facts, (fact) => fact.sid);
    const sids = distinct([...logs.activity.keys(), ...this.#bySid.keys()]);
    for (const id of sids) {
      const spans = (logs.activity.get(id) ?? []).map(({ from, to }) => ({ at: from, to }));
      this.#spans.set(id, new TimeSeries(spans));
      const edges = spans.flatMap((span) => [span, { at: span.to }]);
      const floods = this.own(id)
        .filter(({ repeated }) => repeated !== undefined)
        .map((fact) => ({ at: lastTimeOf(fact) }));
      this.#lines.set(id, new TimeSeries([...edges, ...floods, ...this.own(id)]));
    }
    // Lines without an id count as a server's log only if no line has an id. Otherwise they may be from any server.
    this.sids = sids.length > 1 ? sids.filter((id) => id !== UNNAMED) : sids;
    const edges = new TimeSeries(
      [...this.#lines.values()].flatMap(({ all }) => [...all.slice(0, 1), ...all.slice(-1)]),
    );
    this.span = { from: edges.first()?.at ?? 0, to: edges.last()?.at ?? 0 };
    this.gaps = gapsBetween(new TimeSeries([...this.#spans.values()].flatMap(({ all }) => all)));
  }

  /** All facts that one server has logged. */
  own(id: Sid): readonly FactOf[] {
    return this.#bySid.get(id) ?? [];
  }

  /** The facts of these types, from one server or from all. */
  of<T extends FactType>(types: T | readonly T[], id?: Sid): TimeSeries<FactOf<T>> {
    return this.#series.getOrInsertComputed(`${String(types)} ${String(id)}`, () => {
      const wanted = new Set<FactType>(typeof types === 'string' ? [types] : types);
      const facts = id === undefined ? this.#facts : this.own(id);
      return new TimeSeries(facts.filter(({ type }) => wanted.has(type)));
    }) as TimeSeries<FactOf<T>>;
  }

  hasLog(id: Sid): boolean {
    return this.sids.includes(id);
  }

  /** Whether the server's log has the level INFO, and so shows roles and votes. */
  hasFullLog(id: Sid): boolean {
    return this.hasLog(id) && !this.logs.onlyWarnings.has(id);
  }

  /** Whether the server logged nothing between the two times. */
  isQuiet(id: Sid, from: number, to: number): boolean {
    return (
      this.lineAfter(id, from) >= to && (this.#spans.get(id)?.last(-Infinity, from)?.to ?? -Infinity) < to
    );
  }

  /** The time of the server's last known line before `at`, or -Infinity. */
  lineBefore(id: Sid, at: number): number {
    return this.#lines.get(id)?.last(-Infinity, at - 1)?.at ?? -Infinity;
  }

  /** The time of the server's first known line after `at`, or Infinity. */
  lineAfter(id: Sid, at: number): number {
    return this.#lines.get(id)?.first(at + 1)?.at ?? Infinity;
  }
}
