/**
 * A stream is what is kept of the entries that one process, container or host wrote to one file. Memory stays bounded
 * in three ways: a flood of similar facts is only counted, short silences are forgotten, and at last the oldest facts
 * are dropped.
 */
import type { Sid } from '../../../../protocol/ids.ts';
import { joinNeighbours } from '../../../../sim/kernel/join-neighbours.ts';
import { ClientsReader } from '../clients/reader.ts';
import type { Meaning } from '../facts.ts';
import { SymptomTally } from '../symptoms/tally.ts';
import { detached } from './lines.ts';
import type { Stamp } from './stamps.ts';
import { sum } from '../../../../sim/kernel/numbers.ts';
import { median } from '../../../../sim/kernel/quantile.ts';

/** A fact whose server and time are not final yet. */
export interface PendingFact {
  readonly meaning: Meaning;
  readonly thread: string | undefined;
  readonly line: number;
  /** The text of the line, if other servers log the same text at the same moment. */
  readonly beacon: string | undefined;
  sid: Sid | undefined;
  at: number;
  until: number;
  count: number;
}

/** A container or host in a file. It stands for a stream where entries have no times. */
export interface Origin {
  readonly path: string;
  readonly name: string;
  /** The lines come from a collector or an export, where neighbours may be of different servers. */
  readonly isCollected: boolean;
  /** An entry is a server's. */
  hasServer: boolean;
  /** An entry is a client's. */
  hasClient: boolean;
  /** A warning or an error that is no server's and no client's names ZooKeeper. */
  mentionsFailure: boolean;
  /** An entry with a time, a level or a class shows no server, and so may be of any program. */
  hasOthers: boolean;
  /** The first few servers that its entries name. */
  readonly sids: Set<Sid>;
}

export interface OpenSpan {
  from: number;
  to: number;
}

/** So many similar facts are kept singly, before further ones are only counted. */
const FLOOD_BEGINS = 50;
/**
 * A flood ends after this silence, which is a little longer than the longest one between two votes of a server
 * (FastLeaderElection.maxNotificationInterval).
 */
const FLOOD_ENDS_MS = 65_000;
/** A stream forgets its floods if it tracks more kinds than this. */
const MAX_FLOODS = 1000;
const MINUTE_MS = 60_000;

/** These facts end all floods and are never part of one, because the same words mean something new after them. */
const STATE_CHANGES = new Set<Meaning['type']>(['role', 'started', 'established', 'serving']);
/** The latest MAX_LASTING of these facts are never dropped, because they stay true however old they are. */
const LASTING = new Set<Meaning['type']>(['release', 'setting', 'pauseMonitor', 'standalone']);
const MAX_LASTING = 20;

/** Durations in one flood differ by less than a fifth, so that the first one can stand for the others. */
const STEPS_PER_DOUBLING = 4;

/** Facts with the same key can stand for each other in a flood. */
export function floodKey(meaning: Meaning): string {
  if (meaning.type === 'vote') return `vote ${meaning.from} ${meaning.state} ${meaning.leader}`;
  if (meaning.type === 'expired') return `expired ${meaning.timeoutMs}`;
  if ('why' in meaning) return `${meaning.type} ${meaning.why}`;
  if ('ms' in meaning) return `${meaning.type} ${Math.floor(Math.log2(meaning.ms) * STEPS_PER_DOUBLING)}`;
  if ('how' in meaning)
    return `${meaning.type} ${meaning.how} ${meaning.defect ?? ''} ${'peer' in meaning ? meaning.peer : ''}`;
  return Object.values(meaning).join(' ');
}

/** Shorter strings need not be detached, because V8 copies them by itself (SlicedString::kMinLength). */
const SHORTEST_SLICE = 13;

function detachedMeaning(meaning: Meaning): Meaning {
  let copy = meaning;
  for (const key of Object.keys(meaning)) {
    const value: unknown = Reflect.get(meaning, key);
    if (typeof value === 'string' && value.length >= SHORTEST_SLICE)
      copy = { ...copy, [key]: detached(value) };
  }
  return copy;
}

/** Joins spans, which must be sorted, wherever `isClose` says so. */
export const joined = (
  spans: readonly OpenSpan[],
  isClose: (end: number, next: number) => boolean,
): OpenSpan[] =>
  joinNeighbours(spans, ({ from, to }, next) =>
    isClose(to, next.from) ? { from, to: Math.max(to, next.to) } : undefined,
  );

/** Lines with less time between them are one span of activity. */
export const SPAN_GAP_MS = 1000;

/** Silences before a change of role are kept until others that are so many times longer are forgotten. */
const ROLE_CHANGE_PRECISION = 100;

export class Stream {
  readonly path: string;
  readonly origin: Origin;
  readonly lacks: Stamp['lacks'];
  /** If the zone is known, all times of the stream are in UTC. */
  zoneMs: number | undefined;
  /** The server that wrote all entries, if a single server did. */
  sid: Sid | undefined;
  facts: PendingFact[] = [];
  /** The times at which there were entries, by the server that the entries name. */
  readonly activity = new Map<Sid | undefined, OpenSpan[]>();
  /** How often an entry named another server than the one before it. */
  switches = 0;
  hasInfo = false;
  isOfServer = false;
  lastAt = NaN;
  /** By how many ms the times have been moved since they were read. */
  shiftedMs = 0;
  #lastSid: Sid | undefined;
  /** Consecutive facts of one thread share this string, to save memory. */
  #thread: string | undefined;
  readonly #floods = new Map<string, { count: number; last: PendingFact }>();

  constructor(origin: Origin, lacks: Stamp['lacks']) {
    this.path = origin.path;
    this.origin = origin;
    this.lacks = lacks;
  }

  /** Returns whether a new span began. */
  noteActivity(sid: Sid | undefined, at: number): boolean {
    this.lastAt = at;
    if (sid !== undefined && sid !== this.#lastSid) {
      this.switches++;
      this.#lastSid = sid;
    }
    const spans = this.activity.get(sid) ?? [];
    const last = spans.at(-1);
    if (last === undefined || at > last.to + SPAN_GAP_MS || at < last.from - SPAN_GAP_MS) {
      spans.push({ from: at, to: at });
      this.activity.set(sid, spans);
      return true;
    }
    last.from = Math.min(last.from, at);
    last.to = Math.max(last.to, at);
    return false;
  }

  /** Returns whether the fact is kept on its own, and not only counted in a flood. */
  note(fact: PendingFact): boolean {
    const isStateChange = STATE_CHANGES.has(fact.meaning.type);
    if (this.#floods.size > (isStateChange ? 0 : MAX_FLOODS)) this.#floods.clear();
    const key = isStateChange ? '' : `${fact.sid ?? ''} ${floodKey(fact.meaning)}`;
    const flood = this.#floods.get(key);
    const count =
      flood !== undefined && Math.abs(fact.at - flood.last.until) <= FLOOD_ENDS_MS ? flood.count : 0;
    if (flood !== undefined && count > FLOOD_BEGINS) {
      flood.last.count++;
      flood.last.until = Math.max(flood.last.until, fact.at);
      return false;
    }
    if (fact.thread !== this.#thread) this.#thread = fact.thread && detached(fact.thread);
    const last = { ...fact, meaning: detachedMeaning(fact.meaning), thread: this.#thread };
    this.facts.push(last);
    if (!isStateChange) this.#floods.set(detached(key), { count: count + 1, last });
    return true;
  }

  shift(ms: number): void {
    for (const fact of this.facts) [fact.at, fact.until] = [fact.at + ms, fact.until + ms];
    for (const span of this.spans()) [span.from, span.to] = [span.from + ms, span.to + ms];
    this.lastAt += ms;
    this.shiftedMs += ms;
  }

  spans(): OpenSpan[] {
    return [...this.activity.values()].flat();
  }

  /** Drops the facts up to `horizon`, and returns whether any were lost. */
  forgetUntil(horizon: number): boolean {
    const before = this.facts.length;
    const lasting = this.facts.filter(({ until, meaning }) => until <= horizon && LASTING.has(meaning.type));
    this.facts = lasting.slice(-MAX_LASTING).concat(this.facts.filter(({ until }) => until > horizon));
    for (const [key, { last }] of this.#floods) if (last.until <= horizon) this.#floods.delete(key);
    return this.facts.length < before;
  }

  /**
   * Forgets silences of up to `gapMs`. Silences just before a change of role are kept longer, because they show a
   * pause.
   */
  coarsen(gapMs: number): void {
    const minuteOf = (at: number): number => Math.floor(at / MINUTE_MS);
    const changeMinutes = new Set(
      this.facts.filter(({ meaning }) => STATE_CHANGES.has(meaning.type)).map(({ at }) => minuteOf(at)),
    );
    const isNearChange = (at: number): boolean =>
      changeMinutes.has(minuteOf(at)) || changeMinutes.has(minuteOf(at) + 1);
    for (const [sid, spans] of this.activity) {
      spans.sort((a, b) => a.from - b.from);
      this.activity.set(
        sid,
        joined(
          spans,
          (end, next) => next - end <= (isNearChange(next) ? gapMs / ROLE_CHANGE_PRECISION : gapMs),
        ),
      );
    }
  }
}

/** All streams together keep at most so many facts and spans. When a limit is reached, half of them go. */
export const MAX_FACTS = 100_000;
const MAX_SPANS = 200_000;
/** Each round of coarsening forgets silences that are so many times longer, so that few rounds are needed. */
const COARSENING = 4;

/** The streams of all files, which share the limits on facts and spans. */
export class Streams {
  readonly all: Stream[] = [];
  readonly clients = new ClientsReader();
  readonly tally = new SymptomTally<Stream | Origin>();
  /** The paths whose oldest facts were dropped. */
  readonly shortened = new Set<string>();
  #horizon = -Infinity;
  #facts = 0;
  #spans = 0;

  noteActivity(stream: Stream, sid: Sid | undefined, at: number): void {
    if (!stream.noteActivity(sid, at) || ++this.#spans < MAX_SPANS) return;
    for (
      let gapMs = COARSENING * SPAN_GAP_MS;
      this.#spans > MAX_SPANS / 2 && gapMs < Number.MAX_SAFE_INTEGER;
      gapMs *= COARSENING
    ) {
      for (const each of this.all) each.coarsen(gapMs);
      this.#spans = sum(this.all, (each) => each.spans().length);
    }
    this.#spans = Math.min(this.#spans, MAX_SPANS / 2);
  }

  note(stream: Stream, fact: PendingFact): void {
    if (fact.at <= this.#horizon && !LASTING.has(fact.meaning.type)) this.shortened.add(stream.path);
    else if (stream.note(fact) && ++this.#facts > MAX_FACTS) this.#forgetOlderHalf();
  }

  /** All files lose the same period, because logs with holes would show outages that never were. */
  #forgetOlderHalf(): void {
    const ends: number[] = [];
    for (const { facts } of this.all) for (const { until } of facts) ends.push(until);
    this.#horizon = Math.max(this.#horizon, median(ends));
    for (const stream of this.all) if (stream.forgetUntil(this.#horizon)) this.shortened.add(stream.path);
    this.#facts = MAX_FACTS / 2;
  }
}
