/** Joins the lines of one file into entries, and gives each entry its time and its stream. */
import type { Sid } from '../../../../protocol/ids.ts';
import { saidIn } from '../clients/messages.ts';
import { type ClientEntry, namesZooKeeper } from '../clients/reader.ts';
import type { LogEntry, Meaning } from '../facts.ts';
import { errorOf, isFrame, mentions } from '../messages/exceptions.ts';
import { meaningOf } from '../messages/messages.ts';
import { failedHandshakeOf } from '../symptoms/handshake.ts';
import { type Sign, signOf } from '../symptoms/match.ts';
import { EXCERPT_LINES } from '../symptoms/symptom.ts';
import type { EntryPlace } from '../symptoms/tally.ts';
import { type LogLine, LineParser, TRACE } from './collectors.ts';
import { FormReader } from './form.ts';
import { bareHead, type Head } from './layout.ts';
import { detached, type NumberedLine } from './lines.ts';
import { completed, DAY_MS, roundTo, type Stamp, ZONE_STEP_MS } from './stamps.ts';
import { type Origin, Stream, type Streams } from './stream.ts';
import { isOfClient, isOfOtherProgram, isOfScript, isOfServer, sidOf } from './writers.ts';

interface Entry {
  readonly head: Head;
  /** The first line with its layout. */
  readonly body: string;
  /** The line has nothing but its message. */
  readonly isBare: boolean;
  readonly collected: Stamp | undefined;
  readonly line: number;
  readonly more: string[];
}

interface OpenOrigin extends Origin {
  entry: Entry | undefined;
  /**
   * An origin has one stream for each form of time, because a start script and the garbage collector write other forms
   * than the server.
   */
  readonly streams: Map<Stamp['lacks'] | 'zoned', Stream>;
}

/** The next five limits bound the memory for a file, whatever it contains. */
const MAX_ORIGINS = 256;
const MAX_STREAMS = 256;
const MAX_SERVERS = 256;
const MAX_STACK_LINES = 60;
const MAX_KEPT_LENGTH = 2000;
/** A new stream begins if the time goes back by more than this, because another file may begin, as in `cat *.log`. */
const JUMP_MS = 5000;
/** Threads and clocks do not explain so many more steps back in time than forward. */
const MAX_STEPS_BACK = 20;
/** A collector's time tells the logger's time zone only if the collector got the line within this delay. */
const COLLECTOR_DELAY_MS = 120_000;
/** The title that `head` and `tail` write above each file. */
const TITLE = /^==> (.{1,300}) <==$/;
/** A file is binary if its beginning has more than a few control characters, and more than this share of them. */
const BINARY = { sampleLength: 4096, fewControls: 2, share: 1 / 16 };
/** A date without a year is placed near this many days before the file was written, and so in the year up to then. */
const HALF_YEAR_DAYS = 180;
/** So many characters of a line about a proposal include its zxid. */
const BEACON_LENGTH = 60;

const CLIENT_FRAMES = ['zookeeper.ClientCnxn', 'zookeeper.ZooKeeper.', 'zookeeper.client.'];

/** A run of zeros counts as one control character, because text logs have such runs too (see FormReader). */
function isBinary(beginning: string): boolean {
  const sample = beginning.replace(/\0+/g, '\0').slice(0, BINARY.sampleLength);
  const controls = sample.match(/[\0-\b\u000e-\u001a\u001c-\u001f\u007f-\u009f]/g)?.length ?? 0;
  return controls > BINARY.fewControls && controls > sample.length * BINARY.share;
}

export function dateInName(path: string): number | undefined {
  const [, year, month, day] = /(20\d\d)-?([01]\d)-?([0-3]\d)[^/\\]*$/.exec(path) ?? [];
  return year === undefined ? undefined : Date.UTC(Number(year), Number(month) - 1, Number(day));
}

export class FileReader {
  readonly path: string;
  readonly streams: Stream[] = [];
  /** Why the file could not be read to its end. */
  #failure: string | undefined;
  readonly #seen = {
    text: false,
    binary: false,
    timeless: false,
    symptom: false,
    tooManyOrigins: false,
  };
  readonly #store: Streams;
  readonly #writtenAt: number;
  readonly #parser = new LineParser();
  readonly #form = new FormReader((line) => this.#takeLine(line));
  readonly #origins = new Map<string, OpenOrigin>();
  #lastOrigin: OpenOrigin | undefined;
  /** How much more often the time went back than forward. */
  #stepsBack = 0;
  #title = '';
  #hasEnded = false;

  /** `modifiedAt` supplies the date or year that lines lack, unless the name of the file has a date. */
  constructor(path: string, modifiedAt: number, store: Streams) {
    this.path = path;
    this.#store = store;
    this.#writtenAt = dateInName(path) ?? modifiedAt;
  }

  /** Returns false if the file is binary, so that the caller can stop reading. */
  write(text: string): boolean {
    if (!this.#seen.text) {
      this.#seen.binary = isBinary(text);
      this.#seen.text = /[^\s\0]/.test(text);
    }
    if (!this.#seen.binary) this.#form.write(text);
    return !this.#seen.binary;
  }

  end(failure?: string): void {
    const problem = this.#form.end();
    this.#failure = failure ?? problem;
    this.#hasEnded = true;
    for (const origin of this.#origins.values()) this.#finishEntry(origin);
    // Whoever complains of ZooKeeper, in a file without a sign of a server, is taken for a client.
    if (!this.#seen.symptom)
      for (const origin of this.#origins.values())
        origin.hasClient ||= origin.mentionsFailure && !origin.hasServer;
  }

  get lines(): number {
    return this.#form.lines;
  }

  get hasClient(): boolean {
    return [...this.#origins.values()].some(({ hasClient }) => hasClient);
  }

  /** The file has entries of a server, but no times. */
  get isTimeless(): boolean {
    return this.#seen.timeless && !this.streams.some((stream) => stream.isOfServer);
  }

  /** Why the file is of no use or of limited use, in words that follow its name. */
  get problem(): string | undefined {
    if (this.#failure !== undefined) return this.#failure;
    if (this.#seen.binary) return 'is a binary file, not a log';
    if (!this.#seen.text) return 'is empty';
    if (this.#seen.tooManyOrigins)
      return `has lines of more than ${MAX_ORIGINS} containers or programs, and only the first were read`;
    if (this.#stepsBack > MAX_STEPS_BACK)
      return 'has its oldest lines first in one part and last in another; sort it';
    if (this.streams.some((stream) => stream.isOfServer)) return undefined;
    if (this.isTimeless) return 'has no times that Zabsim can read, so it can show symptoms, but no outages';
    return this.#seen.symptom || this.hasClient ? undefined : 'has no lines of a ZooKeeper server or client';
  }

  #takeLine({ text, number }: NumberedLine): void {
    if (text === '') return;
    if (text.startsWith('\tat ') && this.#lastOrigin?.entry) return addMore(this.#lastOrigin.entry, text);
    if (text.startsWith('==> ')) this.#title = TITLE.exec(text)?.[1] ?? this.#title;
    const line = this.#parser.parse(text);
    const origin = this.#originOf(line, text.startsWith('{'));
    if (origin === undefined) return;
    if (line.head === undefined && continues(origin.entry, line.body)) addMore(origin.entry, line.body);
    else {
      this.#finishEntry(origin);
      origin.entry = {
        head: line.head ?? bareHead(line.body),
        body: line.body,
        isBare: line.head === undefined,
        collected: line.collected,
        line: number,
        more: [],
      };
      this.#lastOrigin = origin;
    }
    for (const more of line.more) addMore(origin.entry, more);
  }

  #originOf({ origin, head, body, collected }: LogLine, isRecord: boolean): OpenOrigin | undefined {
    const name = origin || this.#title;
    // A line without a head and an origin continues the last origin, because journald writes its prefix only once for a
    // message of several lines.
    if (name === this.#lastOrigin?.name || (head === undefined && origin === '' && this.#lastOrigin))
      return this.#lastOrigin;
    if (!this.#origins.has(name)) {
      // People often begin to copy after the prefix of the first line, so that only its stack trace has one.
      if (head === undefined && this.#lastOrigin?.name === '' && TRACE.test(body)) return this.#lastOrigin;
      // Lines without a head may use only half of the origins, because the rows of a table look like lines of
      // containers.
      if (this.#origins.size >= (head === undefined ? MAX_ORIGINS / 2 : MAX_ORIGINS))
        this.#seen.tooManyOrigins ||= head !== undefined;
      else
        this.#origins.set(detached(name), {
          path: this.path,
          name: detached(name),
          isCollected: isRecord || origin !== '' || collected !== undefined,
          hasServer: false,
          hasClient: false,
          mentionsFailure: false,
          hasOthers: false,
          sids: new Set(),
          entry: undefined,
          streams: new Map(),
        });
    }
    return this.#origins.get(name);
  }

  #finishEntry(origin: OpenOrigin): void {
    if (origin.entry === undefined) return;
    const { head, body, isBare, collected, line, more } = origin.entry;
    origin.entry = undefined;
    const { level, text } = head;
    const thread = head.thread?.slice(0, MAX_KEPT_LENGTH);
    const entry = { text, more, level, thread };
    const meaning = isOfOtherProgram(head) ? undefined : meaningOf(entry);
    const isClients = isOfClient(head);
    const isServers = !isClients && isOfServer(head, meaning);
    const stamp = combined(head.stamp, collected);
    if (!isServers && this.#isTakenByClient(origin, head, { body, more, stamp, line })) return;
    const named = isClients ? undefined : sidOf(head, more);
    origin.hasServer ||= isServers || (head.logger === undefined && isOfScript(body));
    origin.hasOthers ||= !isServers && !isBare;
    if (named !== undefined && origin.sids.size < 2) origin.sids.add(named);
    if (stamp === undefined || (meaning ?? level ?? head.myid ?? head.logger) === undefined) {
      this.#seen.timeless ||= isServers && stamp === undefined;
      this.#noteSymptom(origin, head, entry, { source: origin, sid: named, at: undefined, line });
      return;
    }
    const { stream, at } = this.#streamAndTime(origin, stamp);
    stream.hasInfo ||= level !== 'WARN' && level !== 'ERROR' && level !== 'FATAL';
    stream.isOfServer ||= isServers;
    const sid = limited(named, stream);
    this.#store.noteActivity(stream, sid, at);
    const sign = this.#noteSymptom(origin, head, entry, { source: stream, sid, at, line });
    const failure = sign && failedHandshakeOf(sign.row, entry, meaning);
    const note = (what: Meaning, beacon?: string): void =>
      this.#store.note(stream, { meaning: what, thread, line, beacon, sid, at, until: at, count: 1 });
    if (failure !== undefined) note(failure);
    if (meaning === undefined) return;
    // This line helps to compare clocks: Follower.processPacket logs it about a proposal, which all followers get at
    // once.
    note(meaning, text.startsWith('Got zxid 0x') ? detached(text.slice(0, BEACON_LENGTH)) : undefined);
  }

  /** An entry of a client tells nothing about a server, even if one runs in the same process. */
  #isTakenByClient(origin: Origin, head: Head, entry: ClientEntry): boolean {
    const isTaken = this.#store.clients.take(entry, this.path, origin.name, (stamp) =>
      this.#firstGuess(stamp),
    );
    origin.hasClient ||= isTaken || isOfClient(head);
    return isTaken || (isOfClient(head) && head.level !== 'ERROR');
  }

  /** An error of a client or of another program has no symptom, but is quoted. */
  #noteSymptom(
    origin: Origin,
    head: Head,
    entry: LogEntry,
    place: EntryPlace<Stream | Origin>,
  ): Sign | undefined {
    const error = errorOf(entry);
    const isClients =
      isOfClient(head) || (error !== '' && CLIENT_FRAMES.some((words) => mentions(entry, words)));
    const sign = isClients || isOfOtherProgram(head) ? undefined : signOf(entry, error);
    // Frames without their exception are quoted only if nothing follows, because many excerpts begin inside a trace.
    const isCutTrace = this.#hasEnded && isFrame(entry.text);
    const isError = error !== '' || entry.level === 'ERROR' || entry.level === 'FATAL' || isCutTrace;
    const isFailureOfZooKeeper =
      !origin.hasServer &&
      (isError || entry.level === 'WARN' || entry.more.some(isFrame)) &&
      namesZooKeeper([head.logger ?? '', entry.text, ...entry.more]);
    if (sign === undefined && !isError && !isFailureOfZooKeeper && !this.#isAskedAbout(head, entry))
      return undefined;
    origin.mentionsFailure ||= isFailureOfZooKeeper;
    origin.hasClient ||= isClients;
    origin.hasServer ||= sign?.isOwn === true || mentions(entry, 'org.apache.zookeeper.server.');
    this.#seen.symptom ||= origin.hasServer || (sign !== undefined && !origin.hasOthers);
    this.#store.tally.note(sign?.row, entry, error, place);
    return sign;
  }

  /** A server's warning in an excerpt, which tells nothing to the timeline either. */
  #isAskedAbout(head: Head, entry: LogEntry): boolean {
    const isInExcerpt = this.lines <= EXCERPT_LINES && head.level === 'WARN';
    return isInExcerpt && isOfServer(head, undefined) && meaningOf(entry) === undefined;
  }

  #streamAndTime(origin: OpenOrigin, stamp: Stamp): { stream: Stream; at: number } {
    const kind = stamp.lacks ?? (stamp.zoneMs === undefined ? undefined : 'zoned');
    let stream = origin.streams.get(kind);
    const at = completed(stamp, stream?.lastAt ?? this.#firstGuess(stamp)) - (stamp.zoneMs ?? 0);
    if (stream !== undefined && this.#stepsBack <= MAX_STEPS_BACK)
      this.#stepsBack = Math.max(0, this.#stepsBack + Math.sign(stream.lastAt - at));
    if (stream === undefined || (at < stream.lastAt - JUMP_MS && this.streams.length < MAX_STREAMS)) {
      stream = new Stream(origin, stamp.lacks);
      origin.streams.set(kind, stream);
      this.streams.push(stream);
      this.#store.all.push(stream);
    }
    stream.zoneMs = stamp.zoneMs;
    return { stream, at };
  }

  /**
   * The time near which a first line without a date or year is placed: noon of the file's day, or half a year before.
   */
  #firstGuess({ lacks }: Stamp): number {
    return (Math.floor(this.#writtenAt / DAY_MS) + (lacks === 'date' ? 0.5 : -HALF_YEAR_DAYS)) * DAY_MS - 1;
  }
}

/** Further ids are dropped once a stream has named MAX_SERVERS. */
const limited = (sid: Sid | undefined, { activity }: Stream): Sid | undefined =>
  activity.size < MAX_SERVERS || activity.has(sid) ? sid : undefined;

/**
 * Whether a line without a head belongs to the entry above it. An entry has one exception, apart from its causes. Any
 * other line is an entry of its own if it tells something, as the output of zkServer.sh does.
 */
function continues(entry: Entry | undefined, text: string): boolean {
  if (entry === undefined) return false;
  if (text === '' || /^(?:at |Caused by|Suppressed: |\.\.\.|…)/.test(text)) return true;
  // A plain `Error: ` is no exception, but a message of Java's launcher.
  if ((TRACE.test(text) && !text.startsWith('Error: ')) || text.startsWith('Exception in thread'))
    return !entry.more.some((line) => TRACE.test(line)) && !TRACE.test(entry.head.text);
  const alone = { text, more: [], level: undefined, thread: undefined };
  return (
    !entry.isBare &&
    errorOf(alone) === '' &&
    (signOf(alone, '') ?? meaningOf(alone) ?? saidIn(text)) === undefined
  );
}

/** Keeps the top of a long stack trace and its `Caused by` lines, because only those tell what happened. */
function addMore(entry: Entry | undefined, text: string): void {
  if (entry === undefined || text === '') return;
  if (entry.more.length < (text.startsWith('Caused by') ? 2 * MAX_STACK_LINES : MAX_STACK_LINES))
    entry.more.push(text.slice(0, MAX_KEPT_LENGTH).trim());
}

/**
 * Combines two times of an entry. The logger's time is more exact, and the collector's may add the date and the zone.
 */
function combined(own: Stamp | undefined, collected: Stamp | undefined): Stamp | undefined {
  if (own === undefined || collected === undefined) return own ?? collected;
  const local = completed(own, collected.local);
  const lacks = own.lacks && collected.lacks;
  const ahead = local - collected.local + (collected.zoneMs ?? NaN);
  const zoneMs = roundTo(ahead, ZONE_STEP_MS);
  const isZone = Math.abs(ahead - zoneMs) < COLLECTOR_DELAY_MS && Math.abs(zoneMs) < DAY_MS;
  return { local, lacks, zoneMs: own.zoneMs ?? (isZone ? zoneMs : undefined), end: own.end };
}
