import { type ConnectionId, connectionId, type Sid } from '../../protocol/ids.ts';
import { JuteReader } from '../../protocol/wire/jute-reader.ts';
import { JvmFailure, type SealedJvm } from '../jvm/sealed-jvm.ts';
import type { RandomStream } from '../kernel/random.ts';
import { type Micros, toMs } from '../kernel/time.ts';
import type { ClientCode, ClockReading, News } from '../plan/client-code.ts';
import type { CodeAction, JavaMain } from '../plan/client-plan.ts';
import type { Command } from '../plan/real-recording.ts';
import { ExternalConnection } from '../process/external/external-connection.ts';
import { ServerStats } from '../process/external/server-stats.ts';
import {
  type JavaLogEntry,
  LIBRARY_CLASS,
  type SwallowedError,
  type UncontrolledCall,
} from '../trace/java-evidence.ts';
import type { CodeEvent } from '../trace/trace-events.ts';
import { JavaClientsError, stackText } from '../real/errors.ts';
import { commandLine } from '../real/server-files.ts';
import type { Origin, Statement, Uncaught } from './curator/history.ts';
import { startWords } from './process-start.ts';

/** What a preempted thread loses. A race with an answer needs more than a round trip. */
const DELAYS: readonly Micros[] = [50, 200, 1000, 5000, 20_000];
const NO_ALARM = -1;

const hostIn = (address: string): string => address.slice(0, address.lastIndexOf(':'));

/** The reports of ClientProcess.java that are no action of the code, or not only one. */
export type Finding =
  | ({ readonly type: 'log' } & Omit<JavaLogEntry, 'atMs' | 'client'>)
  | ({ readonly type: 'uncontrolled' } & UncontrolledCall)
  | { readonly type: 'awaited'; readonly place: string; readonly hasHeld: boolean }
  | { readonly type: 'uses'; readonly method: string }
  | ({ readonly type: 'statement' } & Omit<Statement, 'at'>)
  | Ending;

type Ending =
  | ({ readonly type: 'uncaught' } & Uncaught)
  | { readonly type: 'deadlock'; readonly names: readonly string[] }
  | { readonly type: 'exited'; readonly code: number };

const firstLine = (text: string): string => text.split('\n', 1).join();

function errorOf(ending: Ending): string | undefined {
  if (ending.type === 'deadlock') return `a deadlock of the threads ${ending.names.toSorted().join(', ')}`;
  return ending.type === 'uncaught' ? firstLine(ending.error) : undefined;
}

type SocketReport = { readonly id: ConnectionId } & (
  | { readonly type: 'connect'; readonly address: string }
  | { readonly type: 'send'; readonly bytes: string }
  | { readonly type: 'flush' | 'close' | 'listen' | 'unlisten' }
);

type Report =
  | Finding
  | SocketReport
  | Extract<CodeEvent, { type: 'entered' | 'left' | 'tokenUsed' | 'expected' }>
  | { readonly type: 'reported'; readonly name: string; readonly value?: unknown }
  | ({ readonly type: 'origin'; readonly xid: number } & Origin)
  | ({ readonly type: 'escaped'; readonly number: number } & SwallowedError)
  | { readonly type: 'received'; readonly number: number }
  | { readonly type: 'missing'; readonly name: string }
  | { readonly type: 'failed'; readonly reason: string };

interface JavaCodeInit extends JavaMain {
  /** Throws if a later run has taken the JVM. */
  readonly jvm: () => SealedJvm;
  readonly id: number;
  readonly name: string;
  readonly connectString: string;
  /** All servers by their client addresses. */
  readonly servers: ReadonlyMap<string, Sid>;
  /** The names of all Java clients, which are their host names. */
  readonly peers: readonly string[];
  readonly random: RandomStream;
  readonly onFinding: (finding: Finding) => void;
}

/** The Java processes of one client. Each piece of news gives the process a turn, whose reports become actions. */
export class JavaCode implements ClientCode {
  /** The origin of each operation, by its number. */
  readonly origins = new Map<number, Origin>();
  /** The exceptions that have escaped into a library, by the numbers of their process and their escape. */
  readonly escaped = new Map<string, SwallowedError>();
  readonly #init: JavaCodeInit;
  readonly #sockets = new Map<number, ExternalConnection>();
  readonly #originOfXid = new Map<number, Origin>();
  readonly #originOfFrame = new WeakMap<Uint8Array, Origin | undefined>();
  /** Undefined while no process runs. */
  #readClock: (() => ClockReading) | undefined = undefined;
  #actions: CodeAction[] = [];
  #starts = 0;
  #hasCommands = false;
  #alarm = NO_ALARM;

  constructor(init: JavaCodeInit) {
    this.#init = init;
  }

  get isRunning(): boolean {
    return this.#readClock !== undefined;
  }

  get threads(): ReturnType<SealedJvm['threads']> {
    return this.#init.jvm().threads(this.#init.id);
  }

  onCrashed(): void {
    this.#readClock = undefined;
  }

  onOperation(op: number, frame: Uint8Array): void {
    const origin = this.#originOfFrame.get(frame);
    if (origin !== undefined) this.origins.set(op, origin);
  }

  wake(news: News): readonly CodeAction[] {
    if (news.type === 'started') this.#start(news.readClock);
    const clock = this.#readClock?.();
    if (clock === undefined || ('connection' in news && !this.#sockets.has(news.connection))) return [];
    this.#actions = [];
    this.#deliver(news);
    do this.#turn(clock);
    while (this.#hasCommands && this.isRunning);
    return this.#actions;
  }

  #start(readClock: () => ClockReading): void {
    const { jvm, id, name, connectString, servers } = this.#init;
    const properties = {
      name,
      connectString,
      hosts: [...[...servers.keys()].map(hostIn), ...this.#init.peers].join(),
      libraries: LIBRARY_CLASS.source,
      lockstep: true,
    };
    jvm().start(id, 0, startWords(this.#init, properties));
    this.#starts++;
    this.#sockets.clear();
    this.#originOfXid.clear();
    this.#alarm = NO_ALARM;
    this.#readClock = readClock;
  }

  #deliver(news: News): void {
    if (news.type === 'peer') this.#init.jvm().send(this.#init.id, news.command);
    if (news.type === 'alarm') this.#alarm = NO_ALARM;
    if (news.type === 'connected') this.#send('connected', connectionId(news.connection));
    if (news.type === 'received') this.#sockets.get(news.connection)?.onPacket(news.packet);
    if (news.type !== 'disconnected') return;
    // A connection that ends before its first request was refused or reset.
    const isNew = this.#sockets.get(news.connection)?.isNew === true;
    this.#send(isNew ? 'reset' : 'closed', connectionId(news.connection));
    this.#sockets.delete(news.connection);
  }

  #send(...command: Command): void {
    this.#init.jvm().send(this.#init.id, commandLine(command));
    this.#hasCommands = true;
  }

  #turn(clock: ClockReading): void {
    const lines = this.#answerAt(clock).split('\n');
    const alarm = Number.parseInt(lines.pop() ?? '');
    this.#hasCommands = false;
    for (const line of lines) {
      if (!this.isRunning) break;
      const report = JSON.parse(line) as Report;
      if ('id' in report) this.#onSocket(report);
      else this.#onReport(report);
    }
    if (alarm === this.#alarm) return;
    this.#alarm = alarm;
    this.#actions.push({ do: 'setAlarm', ms: alarm === NO_ALARM ? undefined : toMs(alarm - clock.elapsed) });
  }

  #answerAt({ elapsed, wall, isFrozen }: ClockReading): string {
    const { jvm, id, random } = this.#init;
    const delay = isFrozen ? -1 : (DELAYS[random.int(DELAYS.length)] ?? 0);
    try {
      return jvm().turn(id, [elapsed, wall, Math.floor(random.unit() * 2 ** 53), delay]);
    } catch (error) {
      if (!(error instanceof JvmFailure)) throw error;
      const { kind, message, frames } = error;
      if (kind === 'stuck') throw this.#error(`its thread ${message} never waits${stackText(frames)}`);
      throw this.#error(kind === 'refused' ? message : `its JVM has failed (${message})`);
    }
  }

  #onReport(report: Exclude<Report, SocketReport>): void {
    switch (report.type) {
      case 'log':
      case 'uncontrolled':
      case 'statement':
      case 'awaited':
      case 'uses':
        this.#init.onFinding(report);
        break;
      case 'uncaught':
      case 'deadlock':
      case 'exited':
        this.#end(report);
        break;
      case 'escaped':
        this.escaped.set(`${this.#starts} ${report.number}`, {
          error: firstLine(report.error),
          place: report.place,
        });
        break;
      case 'received':
        this.escaped.delete(`${this.#starts} ${report.number}`);
        break;
      case 'origin':
        this.#originOfXid.set(report.xid, report);
        break;
      case 'reported':
        this.#emit({ ...report, value: JSON.stringify(report.value ?? null) });
        break;
      case 'missing':
        throw this.#error(`the class ${report.name} is missing; add its jar or folder to the class path`);
      case 'failed':
        throw this.#error(report.reason);
      default:
        this.#emit(report);
    }
  }

  #emit(event: CodeEvent): void {
    this.#actions.push({ do: 'emit', event });
  }

  /** Differs: a JVM outlives a failed thread. Here the process ends, because the run has failed anyway. */
  #end(ending: Ending): void {
    this.#init.onFinding(ending);
    this.#emit({ type: 'codeEnded', error: errorOf(ending) });
    this.#actions.push({ do: 'exit' });
    this.#readClock = undefined;
  }

  #onSocket(report: SocketReport): void {
    const { id: connection } = report;
    const text = 'address' in report ? report.address : 'bytes' in report ? report.bytes : '';
    const isToPeer =
      report.type === 'connect'
        ? !this.#init.servers.has(text) && this.#init.peers.includes(hostIn(text))
        : report.type.endsWith('listen') || !this.#sockets.has(connection);
    if (isToPeer) this.#actions.push({ do: 'peer', call: report.type, id: connection, text });
    else if (report.type === 'connect') this.#connect(connection, report.address);
    else if (report.type === 'send')
      this.#sockets.get(connection)?.onBytes(Buffer.from(report.bytes, 'base64'));
    else if (report.type === 'flush') this.#send('writable', connection);
    else if (this.#sockets.delete(connection)) this.#actions.push({ do: 'disconnect', connection });
  }

  #connect(connection: ConnectionId, address: string): void {
    const sid = this.#init.servers.get(address);
    if (sid === undefined)
      throw this.#error(
        `it connects to ${address}, but a run has only its servers; take those from Sim.connectString(), or from {connectString} in \`args\``,
      );
    this.#actions.push({ do: 'connect', connection, sid, isFurther: this.#sockets.size > 0 });
    const socket = {
      host: this.#init.name,
      write: (bytes: Uint8Array) => this.#send('data', connection, bytes),
      end: () => this.#actions.push({ do: 'disconnect', connection }),
    };
    const packets = new ExternalConnection(connection, socket, {
      sid,
      stats: new ServerStats(),
      clock: () => 0,
      perform: (input) => {
        if ('frame' in input) this.#sendFrame(connection, Uint8Array.from(input.frame));
      },
      answerFourLetterWord: (word) => {
        throw this.#error(`it sends the command ${word}, which only \`zabsim serve\` and \`hunt\` answer`);
      },
    });
    this.#sockets.set(connection, packets);
  }

  #sendFrame(connection: number, frame: Uint8Array): void {
    const xid = new JuteReader(frame).int();
    this.#originOfFrame.set(frame, this.#originOfXid.get(xid));
    this.#originOfXid.delete(xid);
    this.#actions.push({ do: 'send', connection, frame });
  }

  #error(reason: string): JavaClientsError {
    return new JavaClientsError(`the Java client ${this.#init.name} cannot run: ${reason}`);
  }
}
