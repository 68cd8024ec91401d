/** Turns the text of log files into `Logs`: the facts of all servers on one clock. */
import type { Sid } from '../../../../protocol/ids.ts';
import type { Fact, LogFile, Logs, Span } from '../facts.ts';
import type { Writer } from '../symptoms/tally.ts';
import { clockOffsets } from './clocks.ts';
import { FileReader } from './file-reader.ts';
import { completed, ZONE_STEP_MS } from './stamps.ts';
import {
  floodKey,
  joined,
  MAX_FACTS,
  type PendingFact,
  type OpenSpan,
  SPAN_GAP_MS,
  type Origin,
  Stream,
  Streams,
} from './stream.ts';
import { assignServers, isAmbiguous, sidsOf } from './writers.ts';
import { grouped, sum } from '../../../../sim/kernel/numbers.ts';

/** Reads files that arrive in pieces, in bounded memory. */
export class LogsReader {
  readonly #store = new Streams();
  readonly #files: FileReader[] = [];

  open(path: string, modifiedAt: number): FileReader {
    const file = new FileReader(path, modifiedAt, this.#store);
    this.#files.push(file);
    return file;
  }

  /** Must be called once, after all files have ended. */
  finish(): Logs {
    // Streams are sorted by their ends, so that facts of the same ms keep their order across rotated files.
    const streams = this.#store.all
      .filter(({ isOfServer }) => isOfServer)
      .sort((a, b) => a.lastAt - b.lastAt);
    const guessed = new Set(assignServers(streams));
    alignDates(streams);
    const zoned = streams.filter(({ zoneMs }) => zoneMs !== undefined);
    alignZones(streams, zoned);
    dropCopies(streams);
    const bySid = new Map<Sid, PendingFact[]>(streams.flatMap(sidsOf).map((sid) => [sid, []]));
    for (const fact of streams.flatMap(({ facts }) => facts).sort(byTime))
      if (fact.sid !== undefined) bySid.get(fact.sid)?.push(fact);
    const offsets = clockOffsets(bySid, new Set(zoned.flatMap(sidsOf)));
    const offsetOf = offsetFinder(bySid, offsets);
    const withInfo = new Set(streams.filter(({ hasInfo }) => hasInfo).flatMap(sidsOf));
    const { symptoms, unknownErrors } = this.#store.tally.finish((source) =>
      writerOf(source, guessed, offsetOf),
    );
    const standalone = new Set(symptoms.flatMap(({ isStandalone, file }) => (isStandalone ? file : [])));
    return {
      facts: streams
        .flatMap(({ facts, path }) => facts.map((fact) => factOf(fact, path, offsetOf(fact.at, fact.sid))))
        .sort(byTime),
      activity: new Map([...offsets].map(([sid, offset]) => [sid, activityOf(sid, streams, offset)])),
      clockOffsets: offsets,
      zoneMs: zoned.at(-1)?.zoneMs,
      guessed: new Set([...guessed].flatMap(sidsOf)),
      onlyWarnings: new Set([...offsets.keys()].filter((sid) => !withInfo.has(sid))),
      symptoms,
      unknownErrors,
      clients: this.#store.clients.finish(
        this.#files.filter(({ hasClient }) => hasClient).map(({ path }) => path),
      ),
      files: this.#files.map((file) => this.#summary(file, standalone.has(file.path) ? new Set() : guessed)),
    };
  }

  #summary(file: FileReader, guessed: ReadonlySet<Stream>): LogFile {
    const streams = file.streams.filter(({ isOfServer }) => isOfServer);
    const sids = [...new Set(streams.flatMap(sidsOf))].sort((a, b) => a - b);
    const nameless = streams.find(
      (stream) => guessed.has(stream) && !stream.facts.some(({ meaning }) => meaning.type === 'standalone'),
    );
    const undated = streams.find(({ lacks }) => lacks !== undefined);
    const problem = [
      file.problem,
      this.#store.shortened.has(file.path) &&
        `was used only in its latest part: the logs have more than ${grouped(MAX_FACTS)} events; give a shorter excerpt to see earlier ones`,
      nameless !== undefined &&
        `does not say which server wrote it${nameless.sid === undefined ? '' : `, and counts as server ${nameless.sid}`}; put the id into its name, as in zk2.log`,
      streams.some(isAmbiguous) &&
        'does not tell the servers apart, so a line without an id may be of any of them; export the pod or host of each line too',
      undated?.lacks !== undefined &&
        `has no ${undated.lacks} in its lines, so the ${undated.lacks} is a guess`,
    ]
      .filter((text) => typeof text === 'string')
      .join('; it ');
    return {
      path: file.path,
      sids,
      lines: file.lines,
      isTimeless: file.isTimeless,
      ...(problem === '' ? {} : { problem }),
    };
  }
}

/** Lines of other programs show nothing about a server. A paste of nothing but messages counts as a server's. */
function writerOf(
  source: Stream | Origin,
  guessed: ReadonlySet<Stream>,
  offsetOf: OffsetOf,
): Writer | undefined {
  const stream = source instanceof Stream ? source : undefined;
  const { path, hasServer, hasClient, hasOthers, sids } = source instanceof Stream ? source.origin : source;
  if (!hasServer && !hasClient && hasOthers) return undefined;
  const [only] = sids.size === 1 ? sids : [];
  return {
    file: path,
    isCertain: hasServer || hasClient,
    hasClient,
    isApplication: hasClient && !hasServer,
    sid: (stream === undefined || guessed.has(stream) ? undefined : stream.sid) ?? only,
    sidAt: (line) => (sids.size > 1 ? stream?.facts.find((fact) => fact.line === line)?.sid : undefined),
    corrected: (at, sid) => at + (stream?.shiftedMs ?? 0) - offsetOf(at + (stream?.shiftedMs ?? 0), sid),
  };
}

type OffsetOf = (at: number, sid: Sid | undefined) => number;

/** A line of no known server has the clock that puts it nearest to the time which the other lines cover. */
function offsetFinder(
  bySid: ReadonlyMap<Sid, PendingFact[]>,
  offsets: ReadonlyMap<Sid | undefined, number>,
): OffsetOf {
  const ends = [...bySid].flatMap(([sid, facts]) =>
    [facts[0], facts.at(-1)].flatMap((fact) => (fact ? fact.at - (offsets.get(sid) ?? 0) : [])),
  );
  const [from, to] = [Math.min(...ends), Math.max(...ends)];
  const zones = [0, ...new Set(offsets.values())].filter((ms) => ms === 0 || Math.abs(ms) >= ZONE_STEP_MS);
  const distance = (at: number): number => Math.max(0, from - at, at - to);
  return (at, sid) =>
    offsets.get(sid) ?? zones.reduce((best, ms) => (distance(at - ms) < distance(at - best) ? ms : best));
}

const byTime = (a: { readonly at: number }, b: { readonly at: number }): number => a.at - b.at;

/**
 * Moves logs without a date or year so that they end near the other logs. The time of a file is a poor guide, because
 * it may be the time of a copy.
 */
function alignDates(streams: readonly Stream[]): void {
  const near = (streams.findLast(({ lacks }) => lacks === undefined) ?? streams.at(-1))?.lastAt ?? 0;
  const shifts = new Map<string, number>();
  for (const stream of streams.toReversed()) {
    const { lacks, lastAt, sid } = stream;
    if (lacks === undefined) continue;
    const shiftOfKind = (): number => completed({ local: lastAt, lacks }, near) - lastAt;
    stream.shift(shifts.getOrInsertComputed([sid, lacks].join(), shiftOfKind));
  }
}

/** A stream without a time zone gets the zone of its server's other streams, or else that of the other servers. */
function alignZones(streams: readonly Stream[], zoned: readonly Stream[]): void {
  for (const stream of streams)
    if (stream.zoneMs === undefined)
      stream.shift(-((zoned.findLast(({ sid }) => sid === stream.sid) ?? zoned.at(-1))?.zoneMs ?? 0));
}

/**
 * Removes facts that another stream has too, because zookeeper.out often repeats zookeeper.log. If a fact occurs
 * several times in one ms, the highest count in any one stream is kept.
 */
function dropCopies(streams: readonly Stream[]): void {
  const most = new Map<string, number>();
  const floods = new Map<string, PendingFact[]>();
  const kindOf = ({ sid, meaning }: PendingFact): string => `${sid ?? ''} ${floodKey(meaning)}`;
  const sizes = new Map(streams.map((stream) => [stream, sum(stream.facts, ({ count }) => count)]));
  for (const [stream] of [...sizes].sort(([, a], [, b]) => b - a)) {
    const counts = new Map<string, number>();
    stream.facts = stream.facts.filter((fact) => {
      const kind = kindOf(fact);
      const key = `${kind} ${fact.at} ${'session' in fact.meaning ? fact.meaning.session : ''}`;
      const count = (counts.get(key) ?? 0) + 1;
      counts.set(key, count);
      if (count <= (most.get(key) ?? 0)) return false;
      most.set(key, count);
      return floods.get(kind)?.every((flood) => keepOutside(fact, flood)) ?? true;
    });
    for (const fact of stream.facts)
      if (fact.count > 1) floods.getOrInsertComputed(kindOf(fact), () => []).push(fact);
  }
}

/**
 * Removes from a fact the lines that a flood has counted, assuming that they came evenly. Returns whether any remain.
 */
function keepOutside(fact: PendingFact, flood: PendingFact): boolean {
  const { at, until, count } = fact;
  if (at >= flood.until || until < flood.at) return true;
  if (at >= flood.at && until <= flood.until) return false;
  const share = (Math.min(until, flood.until) - Math.max(at, flood.at) + 1) / (until - at + 1);
  fact.count = Math.round(count * (1 - share));
  return fact.count > 0;
}

function factOf(noted: PendingFact, file: string, offset: number): Fact {
  const { meaning, at, until, count, sid, thread, line } = noted;
  const fact = { at: at - offset, sid, thread, file, line, ...meaning };
  return count > 1 ? { ...fact, repeated: { count, until: until - offset } } : fact;
}

function activityOf(sid: Sid, streams: readonly Stream[], offset: number): Span[] {
  const spansIn = (stream: Stream): OpenSpan[] =>
    stream.sid === sid
      ? stream.spans()
      : stream.facts
          .filter((fact) => fact.sid === sid)
          .map(({ at }) => ({ from: at, to: at }))
          .concat(stream.activity.get(sid) ?? []);
  const spans = streams.flatMap(spansIn).map(({ from, to }) => ({ from: from - offset, to: to - offset }));
  return joined(
    spans.sort((a, b) => a.from - b.from),
    (end, next) => next - end <= SPAN_GAP_MS,
  );
}
