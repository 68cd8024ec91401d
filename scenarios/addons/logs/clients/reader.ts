/** Finds the lines of clients among those of all files, and keeps their sessions in bounded memory. */
import { detached } from '../read/lines.ts';
import { completed, indexOfStamp, type Stamp, stampAt } from '../read/stamps.ts';
import { Client, type ClientLine, quoteOf, WRAPPERS } from './client.ts';
import { type FailureId, failureIn } from './failures.ts';
import { MAX_TEXT, type Said, saidIn } from './messages.ts';
import { byFate, type ClientLogs, type ClientSymptom, type Session, type Stall } from './session.ts';

/** When one of these limits is reached, the less important half goes. */
export const MAX_SESSIONS = 2000;
const MAX_CLIENTS = 1000;
const MAX_STALLS = 1000;
/** A shorter stall ends no connection, because the shortest usual session timeout is 4 s. */
const SHORTEST_STALL_MS = 1000;
/** Servers throw the same KeeperExceptions as clients. */
const SERVER_FRAME = 'at org.apache.zookeeper.server.';
const ABOUT_ZOOKEEPER = /zoo|zk|KeeperState|curator|ConnectionStateManager|:218\d\b/i;
/** Errors of the client are quoted with those of servers, but its warnings only here. */
const UNKNOWN_WARNING = /\bWARN\b(?=.{0,400}ClientCnxn).*/;

/** An entry that is not a server's. */
export interface ClientEntry {
  /** The first line with its layout, and the lines below it. */
  readonly body: string;
  readonly more: readonly string[];
  readonly stamp: Stamp | undefined;
  readonly line: number;
}

export class ClientsReader {
  readonly #clients = new Map<string, Client>();
  #sessions: Session[] = [];
  #dropped = 0;
  #stalls: Stall[] = [];
  readonly #symptoms = new Map<FailureId, ClientSymptom>();
  /** Gets each line that counts. */
  onStep: ((step: ClientLine) => void) | undefined;

  /** Returns whether the entry is a client's. One without a date or year is placed near `near`. */
  take(entry: ClientEntry, file: string, origin: string, near: (stamp: Stamp) => number): boolean {
    const { body, more, line } = entry;
    if (more.some((frame) => frame.startsWith(SERVER_FRAME))) return false;
    let above: ClientLine | undefined;
    for (const whole of [body, ...more]) {
      const text = whole.slice(0, MAX_TEXT);
      // PERF: of all frames, only those that resolve names or log in with SASL tell something.
      if (text.startsWith('at ') && !/HostProvider|HostConnectionManager|SaslClient/.test(text)) continue;
      const said = saidIn(text) ?? errorBelow(above ?? headOfTrace(more), text);
      if (said === undefined) continue;
      const place = `${file}\n${origin}\n`;
      const key = place + (WRAPPERS.has(said.library) ? 'java' : said.library);
      const isKnown = said.library !== 'other' && this.#clients.has(key);
      if (said.isVague && !isKnown && !ABOUT_ZOOKEEPER.test(text)) continue;
      const stamp = entry.stamp ?? stampAt(body, Math.max(0, indexOfStamp(body.slice(0, MAX_TEXT))));
      const step = {
        ...said,
        // An exception is about the session that its entry names.
        id: said.id ?? above?.id,
        file,
        origin,
        line,
        at: stamp && completed(stamp, near(stamp)),
        zoneMs: stamp?.zoneMs,
      };
      this.onStep?.(step);
      if (said.event === 'stalled') this.#noteStall(step);
      // Programs without a client log their pauses too.
      if (said.event === 'stalled' && said.library === 'java') continue;
      const client = this.#clientOf(key, `${place}other`);
      this.#count({ ...step, release: client.release }, above);
      client.take((above = step));
    }
    const words = above === undefined ? UNKNOWN_WARNING.exec(body.slice(0, MAX_TEXT))?.[0] : undefined;
    if (words !== undefined) this.#count({ failure: 'otherWarning', library: 'java', file, line, words });
    if (this.#sessions.length > MAX_SESSIONS) this.#dropSessions();
    return above !== undefined;
  }

  /** `files` have lines of clients, also such as no row knows. */
  finish(files: readonly string[]): ClientLogs {
    return {
      sessions: this.#sessions.toSorted(byFate),
      dropped: this.#dropped,
      stalls: this.#stalls,
      symptoms: [...this.#symptoms.values()],
      files: new Set(files),
    };
  }

  /** The words of an application, which have the key `own`, are about the first library in the same place. */
  #clientOf(key: string, own: string): Client {
    const known = this.#clients.get(key);
    if (known !== undefined) return known;
    if (this.#clients.size >= MAX_CLIENTS)
      for (const old of [...this.#clients.keys()].slice(0, MAX_CLIENTS / 2)) this.#clients.delete(old);
    const first = this.#clients.get(own);
    const client = first?.library === 'other' ? first : new Client((session) => this.#sessions.push(session));
    if (first === undefined) this.#clients.set(detached(own), client);
    this.#clients.set(detached(key), client);
    return client;
  }

  /** Of sessions with the same fate the latest stay, because further lines are likely to be about them. */
  #dropSessions(): void {
    const kept = new Set(
      this.#sessions
        .toReversed()
        .sort(byFate)
        .slice(0, MAX_SESSIONS / 2),
    );
    for (const latest of this.#sessions.slice(-MAX_SESSIONS / 4)) kept.add(latest);
    this.#dropped += this.#sessions.length - kept.size;
    this.#sessions = this.#sessions.filter((session) => kept.has(session));
    for (const client of this.#clients.values()) client.keep(kept);
  }

  #count(step: Omit<ClientLine, 'event' | 'origin' | 'at' | 'zoneMs'>, above?: ClientLine): void {
    const { failure: id, file, line, words, library, release } = step;
    if (id === undefined || id === above?.failure || above?.event === 'closed') return;
    const first = (): ClientSymptom => ({
      id,
      file,
      line,
      library,
      release,
      quote: quoteOf(words),
      count: 0,
    });
    this.#symptoms.getOrInsertComputed(id, first).count++;
  }

  #noteStall({ file, origin, line, at, ms = 0, lateMs = 0 }: ClientLine): void {
    if (ms - lateMs >= SHORTEST_STALL_MS) this.#stalls.push({ file, origin, line, at, ms: ms - lateMs });
    if (this.#stalls.length > MAX_STALLS)
      this.#stalls = this.#stalls.sort((a, b) => b.ms - a.ms).slice(0, MAX_STALLS / 2);
  }
}

/** Whether a warning or an error that no row knows is about ZooKeeper. */
export const namesZooKeeper = (lines: readonly string[]): boolean =>
  lines.some((line) => /zoo ?keeper|curator|kazoo|\bzk(?:\b|client)/i.test(line.slice(0, MAX_TEXT)));

type Above = Pick<Said, 'library' | 'event' | 'failure'>;

/** An exception such as "Connection refused" could be anybody's, so it counts only below a failure of a client. */
function errorBelow(above: Above | undefined, words: string): Said | undefined {
  const failure = above?.event === 'failed' && above.failure === undefined ? failureIn(words) : undefined;
  return above && failure && { library: above.library, event: 'failed', failure, words };
}

/** People often paste a stack trace without the line above it. One of the client's own thread ends a connection. */
const headOfTrace = (frames: readonly string[]): Above | undefined =>
  frames.some((frame) => frame.includes('zookeeper.ClientCnxnSocket'))
    ? { library: 'java', event: 'failed' }
    : undefined;

/** A line that says the same as the step, without the layout and the name of the application's watcher. */
export function bareLineOf({ origin, at, zoneMs, event, failure, ...step }: ClientLine): string {
  const words = step.fixedWords ?? step.words;
  const time =
    at === undefined
      ? ''
      : new Date(at - (zoneMs ?? 0)).toISOString().slice(0, zoneMs === undefined ? -1 : undefined);
  const isException = event === 'failed' && failure !== undefined && saidIn(words) === undefined;
  const head = isException ? '' : `${time} INFO [zookeeper] `.trimStart();
  return `${origin === '' ? '' : `${origin.replace(/[^\w.-]/g, '-')} | `}${head}${words.replace(/ watcher=.*|(?<=^Client environment:).*/, '')}`;
}
