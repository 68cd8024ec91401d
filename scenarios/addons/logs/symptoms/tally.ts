/** Counts the entries that show a symptom or an unknown error, in bounded memory. */
import { pick } from 'es-toolkit/object';
import { type Sid, sid as sidFrom } from '../../../../protocol/ids.ts';
import { cutList } from '../../../../sim/kernel/numbers.ts';
import type { LogEntry, Logs } from '../facts.ts';
import { EXITING, MAX_TEXT, mentions } from '../messages/exceptions.ts';
import { detached } from '../read/lines.ts';
import { withoutDumps } from '../read/secrets.ts';
import { SEVERITIES, type Sighting, type Symptom } from './symptom.ts';
import type { NamedRow } from './table.ts';

/** Where an entry stands. The server and the clock of a source are known only when all files are read. */
export interface EntryPlace<Source> {
  readonly source: Source;
  readonly sid: Sid | undefined;
  readonly at: number | undefined;
  readonly line: number;
}

interface Group extends Omit<Sighting, 'file'>, Pick<Symptom, 'isStandalone'> {
  readonly row: NamedRow | undefined;
  readonly kind: string;
  readonly level: string | undefined;
  readonly peers: Set<Sid>;
  count: number;
  firstAt: number | undefined;
  lastAt: number | undefined;
}

/** What is known about a source in the end. */
export interface Writer {
  /** The source is the program around a client. Its errors are quoted, but are no symptoms of a server. */
  readonly isApplication: boolean;
  /** An error that no row knows may then be of the program around the client, also beside lines of a server. */
  readonly hasClient: boolean;
  readonly file: string;
  /** The source shows a server or a client. Otherwise it may be any text, whose errors are not worth quoting. */
  readonly isCertain: boolean;
  readonly sid: Sid | undefined;
  /** The server of one line, where several servers share a source. */
  readonly sidAt: (line: number) => Sid | undefined;
  /** Puts a time of this server on the clock of the facts. */
  readonly corrected: (at: number, sid: Sid | undefined) => number;
}

/** Beyond these limits, further kinds of errors of a source are counted together, and further servers have no id. */
const MAX_KINDS_OF_SOURCE = 200;
const MAX_GROUPS = 20_000;
const MAX_PEERS = 9;
/** Errors are of one kind if they agree in so many characters. */
const KIND_LENGTH = 100;
const OTHER_KINDS = '…';

/** An election and the synchronization after it rarely take longer than this. */
const BRIEF_MS = 10_000;

const PEER = /(?:channel to|Invalid server id:) (\d{1,9})\b/;
/** Numbers, ids, addresses and paths. */
const VALUE = /[\d/][^ ]*/g;

/** Only a server without a QuorumPeer runs this code. */
const STANDALONE_FRAMES = ['ZooKeeperServerMain.', 'ZooKeeperServer.startdata'];

const kindOf = (text: string): string => text.slice(0, KIND_LENGTH).replace(VALUE, '#');
const classOf = (error: string): string => error.split(':', 1).join();

export class SymptomTally<Source> {
  readonly #sources = new Map<Source, Map<string, Group>>();
  #size = 0;

  /** Without a row, the entry is an unknown error. */
  note(row: NamedRow | undefined, entry: LogEntry, error: string, place: EntryPlace<Source>): void {
    const kind =
      row === undefined
        ? kindOf(entry.text) + (error && kindOf(error))
        : `${row.id} ${row.isGeneric === true ? classOf(error) : ''}`;
    const group = this.#groupOf(kind, row, entry, error, place);
    group.count++;
    widen(group, place.at, place.at);
    const peer = row?.predicate.includes('{peers}') === true ? PEER.exec(entry.text)?.[1] : undefined;
    if (peer !== undefined && group.peers.size < MAX_PEERS) group.peers.add(sidFrom(Number(peer)));
  }

  #groupOf(
    wanted: string,
    row: NamedRow | undefined,
    entry: LogEntry,
    error: string,
    place: EntryPlace<Source>,
  ): Group {
    const groups = this.#sources.get(place.source) ?? new Map<string, Group>();
    const known = groups.get(`${place.sid} ${wanted}`);
    if (known !== undefined) return known;
    const isFull = groups.size >= MAX_KINDS_OF_SOURCE || this.#size >= MAX_GROUPS;
    const kind = isFull ? (row?.id ?? OTHER_KINDS) : wanted;
    const sid = isFull ? undefined : place.sid;
    const key = `${sid} ${kind}`;
    const group = groups.get(key) ?? {
      ...{ row, kind: detached(kind), sid, line: place.line, level: entry.level, peers: new Set<Sid>() },
      ...{ quote: detached(withoutDumps(entry.text.slice(0, MAX_TEXT)).trim()), error: detached(error) },
      ...{ count: 0, firstAt: undefined, lastAt: undefined },
      isStandalone: STANDALONE_FRAMES.some((frame) => mentions(entry, frame)),
    };
    if (group.count > 0) return group;
    this.#size++;
    this.#sources.set(place.source, groups.set(detached(key), group));
    return group;
  }

  /** Joins the groups of each server. `writerOf` returns undefined for a source that is not a server's. */
  finish(writerOf: (source: Source) => Writer | undefined): Pick<Logs, 'symptoms' | 'unknownErrors'> {
    const joined = new Map<string, Group & Sighting>();
    const all = [...this.#sources].flatMap(([source, groups]) => {
      const writer = writerOf(source);
      return writer === undefined
        ? []
        : [...groups.values()]
            .filter(({ row }) => writer.isCertain || row !== undefined)
            .filter((group) => !isCutTrace(group) || !(writer.hasClient || this.#size > 1))
            .map((group) => placed(group, writer));
    });
    for (const group of all.sort(byTime)) {
      const first = joined.get(`${group.sid} ${group.kind}`);
      if (first === undefined) joined.set(`${group.sid} ${group.kind}`, group);
      else join(first, group);
    }
    const overruled = new Set(
      all.flatMap(({ sid, row }) => row?.overrules?.map((id) => `${sid} ${id}`) ?? []),
    );
    const groups = [...joined.values()].filter(({ sid, row }) => !overruled.has(`${sid} ${row?.id}`));
    // Unknown warnings are quoted only if nothing else explains why somebody asks about these lines.
    const isExplained = groups.some((group) => !isWarning(group) && !isMild(group));
    return {
      symptoms: groups
        // A row that knows the reason comes before one that knows only the result.
        .toSorted((a, b) => Number(a.row?.isGeneric === true) - Number(b.row?.isGeneric === true))
        .flatMap((group) => (group.row === undefined ? [] : [symptomOf(group, group.row)]))
        .sort((a, b) => SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity)),
      unknownErrors: groups
        .filter((group) => group.row === undefined && !(isExplained && isWarning(group)))
        .map((group) => ({ ...sightingOf(group), level: group.level, isMixed: group.kind === OTHER_KINDS })),
    };
  }
}

const isMild = ({ row }: Group): boolean => row?.severity === 'effect' || row?.severity === 'harmless';
const isWarning = ({ row, level, error }: Group): boolean =>
  row === undefined && level === 'WARN' && error === '';

/** A paste often begins with the last frames of a stack trace. They are worth a quote only if it has nothing else. */
const isCutTrace = ({ row, quote, error }: Group): boolean =>
  row === undefined && error === '' && quote.startsWith('at ');

/** Groups without a time come last, in the order of their lines. */
const byTime = (a: Group, b: Group): number =>
  (a.firstAt ?? Number.MAX_VALUE) - (b.firstAt ?? Number.MAX_VALUE);

function widen(group: Group, from: number | undefined, to: number | undefined): void {
  if (from === undefined || to === undefined) return;
  group.firstAt = Math.min(group.firstAt ?? from, from);
  group.lastAt = Math.max(group.lastAt ?? to, to);
}

function placed(
  group: Group,
  { file, sid: ofSource, sidAt, corrected, isApplication, hasClient }: Writer,
): Group & Sighting {
  const inferred = ofSource ?? (group.count === 1 ? sidAt(group.line) : undefined);
  const sid = group.sid ?? (hasClient && group.row === undefined ? undefined : inferred);
  const [firstAt, lastAt] = [group.firstAt, group.lastAt].map((at) => at && corrected(at, sid));
  return { ...group, row: isApplication ? undefined : group.row, file, sid, firstAt, lastAt };
}

/** Groups of a server that overlap in time are the same lines, because zookeeper.out often repeats zookeeper.log. */
function join(first: Group, later: Group): void {
  const isCopy = first.sid !== undefined && (later.firstAt ?? NaN) <= (first.lastAt ?? NaN);
  first.count = isCopy ? Math.max(first.count, later.count) : first.count + later.count;
  widen(first, later.firstAt, later.lastAt);
  for (const peer of later.peers) first.peers.add(peer);
}

function sightingOf({ sid, count, firstAt, lastAt, file, line, quote, error }: Sighting): Sighting {
  return { sid, count, firstAt, lastAt, file, line, quote, error };
}

function symptomOf(group: Group & Sighting, row: NamedRow): Symptom {
  const peers = [...group.peers].sort((a, b) => a - b);
  const names = `${peers.length === 1 ? 'server' : 'servers'} ${cutList(peers.map(String), MAX_PEERS)}`;
  const words = row.predicate
    .replace('{peers}', peers.length === 0 ? 'another server' : names)
    .replace('{value}', row.value?.exec(group.quote)?.[1] ?? '…');
  const hasExited = EXITING.test(group.quote);
  const predicate = hasExited && !/exited|because/.test(words) ? `exited, because it ${words}` : words;
  const isBrief = row.isUsualIfBrief === true && (group.lastAt ?? NaN) - (group.firstAt ?? NaN) < BRIEF_MS;
  const severity = hasExited ? 'fatal' : isBrief ? 'effect' : row.severity;
  return {
    ...pick(row, ['id', 'cause', 'subject', 'advice']),
    severity,
    peers,
    predicate,
    warning: row.warning ?? '',
    isStandalone: group.isStandalone,
    ...sightingOf(group),
  };
}
