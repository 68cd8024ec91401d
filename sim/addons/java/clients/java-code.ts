import { clientRefusalIn, REFUSALS } from '../../../model/catalogues/refusals.ts';
import { JvmFailure, type SealedJvm } from '../jvm/sealed-jvm.ts';
import { type Micros, toMs, micros } from '../../../kernel/time.ts';
import type { ClientCode, ClockReading, News, ProcessClock } from '../../../model/plan/client-code.ts';
import type { CodeAction, JavaMain, Security } from '../../../model/plan/client-plan.ts';
import { AT_END, SETUP_MAIN } from '../../../model/plan/java-clients.ts';
import {
  type JavaLogEntry,
  LIBRARY_CLASS,
  type SwallowedError,
  type UncontrolledCall,
} from '../../../model/trace/java-evidence.ts';
import type { CodeEvent, FakeEvent, TraceEvent } from '../../../model/trace/trace-events.ts';
import { JavaClientsError, stackText } from '../servers/errors.ts';
import type { Origin, SimCall, Uncaught } from './curator/history.ts';
import { isSocketReport, JavaSockets, type SocketReport } from './java-sockets.ts';
import { missingClassText } from './client-classes.ts';
import { startWords } from './process-start.ts';
import { NO_ALARM, Turns, type TurnsInit } from './turns.ts';
import type { Addresses } from './addresses.ts';

/** A supervisor starts a process of a setup again after this time, if it exits with an error. */
const RESTART_MS = 1000;
/** The way to a shared fake takes up to this time, and so does the way back, as in a data centre. */
const LONGEST_WAY_MICROS = 1000;
/** PERF: a process that gets one answer so often in a row is polling, and further answers take longer. */
const QUICK_POLLS = 1000;
const SLOW_POLL_MS = 100;

/** The dump of the thread has the rest of a longer message. */
const LINES_OF_MESSAGE = 40;

/** The reports of ClientProcess.java that are no action of the code, or not only one. */
export type ProcessReport =
  | ({ readonly type: 'log' } & Omit<JavaLogEntry, 'atMs' | 'client'>)
  | ({ readonly type: 'uncontrolled' } & UncontrolledCall)
  | ({ readonly type: 'linkage' } & SwallowedError)
  | { readonly type: 'caught'; readonly file: string }
  | { readonly type: 'awaited'; readonly place: string; readonly hasHeld: boolean }
  | { readonly type: 'uses'; readonly method: string }
  | ({ readonly type: 'statement'; readonly place?: string | null } & Omit<SimCall, 'at'>)
  | { readonly type: 'ownCopy'; readonly what: string }
  | Ending;

type Ending =
  | ({ readonly type: 'uncaught' } & Uncaught)
  | { readonly type: 'deadlock'; readonly names: readonly string[] }
  | { readonly type: 'exited'; readonly code: number; readonly isAllowed: boolean };

/** An exception that has ended a task or a callback, and that has not come back to the user's code. */
export interface Escape extends SwallowedError {
  /** The code owes it a look: it is of the user's project, and no fault has ended its process. */
  readonly isOwed?: boolean;
  /** Sim.mayThrow names it. */
  readonly isAllowed?: boolean;
}

const firstLine = (text: string): string => text.split('\n', 1).join();

/** AssertJ has the values of an assertion in further lines. Mockito adds frames, which the stack has too. */
export const inOneLine = (text: string): string =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('-> at '))
    .slice(0, LINES_OF_MESSAGE)
    .join(' ');

function errorOf(ending: Ending): string | undefined {
  if (ending.type === 'deadlock') return `a deadlock of the threads ${ending.names.toSorted().join(', ')}`;
  if (ending.type !== 'uncaught') return undefined;
  return ending.isAssertion ? inOneLine(ending.error) : firstLine(ending.error);
}

type Report =
  | ProcessReport
  | SocketReport
  | (FakeEvent & { readonly question: number })
  | Extract<CodeEvent, { type: 'entered' | 'left' | 'tokenUsed' | 'expected' | 'stated' }>
  | { readonly type: 'reported'; readonly name: string; readonly value?: unknown }
  | ({ readonly type: 'origin'; readonly xid: number } & Origin)
  | ({ readonly type: 'escaped'; readonly number: number } & Escape)
  | { readonly type: 'slept'; readonly question: number }
  | { readonly type: 'received'; readonly number: number }
  | { readonly type: 'sealed'; readonly tag: string; readonly plain: string }
  | { readonly type: 'handshakeFailed'; readonly text: string }
  | { readonly type: 'missing'; readonly name: string }
  | { readonly type: 'failed'; readonly reason: string };

interface JavaCodeInit extends JavaMain, TurnsInit {
  readonly connectString: string;
  readonly classPath: readonly string[];
  readonly addresses: Addresses;
  readonly security: Security;
  /** Whether the run has the fault `stretch`. */
  readonly marksWork: boolean;
  readonly onFinding: (finding: ProcessReport) => void;
}

/** The Java processes of one client. Each piece of news gives the process a turn, whose reports become actions. */
export class JavaCode implements ClientCode {
  /** The origin of each operation, by its number. */
  readonly origins = new Map<number, Origin>();
  /** The source line of each call of `Sim`, by its event. */
  readonly statementPlaces = new WeakMap<TraceEvent, string>();
  /** The exceptions that have escaped into a library, by the numbers of their process and their escape. */
  readonly escaped = new Map<string, Escape>();
  readonly sockets: JavaSockets;
  readonly #init: JavaCodeInit;
  /** Undefined while no process runs. */
  #turns: Turns | undefined = undefined;
  #actions: CodeAction[] = [];
  /** The source line of the statement that the process reports next. */
  #nextPlace: string | undefined = undefined;
  #starts = 0;
  #poll = { answer: '', times: 0 };
  #isTerminated = false;
  #threadsAtSigterm: readonly string[] = [];
  #hasCommands = false;
  /** The alarm that the simulation knows of. */
  #alarm = NO_ALARM;

  constructor(init: JavaCodeInit) {
    this.#init = init;
    this.sockets = new JavaSockets({
      ...init,
      tell: (command) => this.#tell(command),
      act: (action) => this.#actions.push(action),
      error: (reason) => this.#error(reason),
    });
  }

  get isRunning(): boolean {
    return this.#turns !== undefined;
  }

  get threads(): ReturnType<SealedJvm['threads']> {
    return this.#init.jvm().threads(this.#init.id);
  }

  onCrashed(): void {
    if (this.isRunning) this.#excuseEscapes();
    this.#init.jvm().end(this.#init.id);
    this.#turns = undefined;
  }

  /** A process that ends before its time might still have looked at the exceptions of its tasks. */
  #excuseEscapes(): void {
    for (const [key, escape] of this.escaped)
      if (key.startsWith(`${this.#starts} `)) this.escaped.set(key, { ...escape, isOwed: false });
  }

  onOperation(op: number, frame: Uint8Array): void {
    const origin = this.sockets.originOf(frame);
    if (origin !== undefined) this.origins.set(op, origin);
  }

  wake(news: News): readonly CodeAction[] {
    if (news.type === 'started') this.#start(news);
    const turns = this.#turns;
    if (turns === undefined || this.sockets.isStale(news)) return [];
    if (news.type === 'overdue') return this.#onOverdue(news.graceMs);
    const now = turns.clock.readClock();
    this.#actions = news.type === 'started' ? [{ do: 'catchSigterm' }] : [];
    if (news.type === 'alarm') this.#alarm = NO_ALARM;
    if (news.type === 'terminated') this.#terminate();
    if (news.type === 'timer') this.#tell(`answer ${news.timer} true`);
    this.sockets.deliver(news);
    this.#turn(() => (news.type === 'alarm' ? turns.onAlarm(now) : turns.onNews(now)));
    while (this.#hasCommands && this.isRunning) this.#turn(() => turns.onNews(now));
    this.#setAlarm(turns.alarm, now);
    return this.#actions;
  }

  /** Runs the checks of this client's setup in a further process, which needs one turn and leaves no event. */
  runAtEnd(own: Pick<JavaCodeInit, 'id' | 'onFinding'>, wall: Micros): void {
    const clock = { elapsed: micros(0), wall, isFrozen: false, isSteady: true };
    new JavaCode({ ...this.#init, ...own, name: AT_END, main: `${SETUP_MAIN}$End` }).wake({
      type: 'started',
      firstOperation: 1,
      statusOf: () => undefined,
      readClock: () => clock,
      steadyAlarm: () => undefined,
    });
  }

  #start(clock: ProcessClock): void {
    const { jvm, id, name, connectString, addresses } = this.#init;
    const properties = {
      name,
      connectString,
      hosts: addresses.hosts.join(),
      libraries: LIBRARY_CLASS.source,
      lockstep: true,
      ...(this.#init.marksWork && { marksWork: true }),
    };
    jvm().start(id, 0, startWords(this.#init, properties));
    this.#starts++;
    this.#isTerminated = false;
    this.sockets.onStarted();
    this.#alarm = NO_ALARM;
    this.#turns = new Turns(this.#init, clock);
  }

  #terminate(): void {
    this.#isTerminated = true;
    this.#threadsAtSigterm = this.threads.map(({ name }) => name);
    this.#init.jvm().terminate(this.#init.id);
  }

  /** Shutdown hooks are the threads that have started after SIGTERM. */
  #onOverdue(graceMs: number): readonly CodeAction[] {
    const place = this.threads
      .filter(({ name }) => !this.#threadsAtSigterm.includes(name))
      .flatMap(({ stack }) => stack)
      .find((frame) => !LIBRARY_CLASS.test(frame));
    const error = `a shutdown of ${this.#init.name} that was killed after ${graceMs / 1000} s`;
    this.escaped.set(`${this.#starts} shutdown`, { error, place: place ?? this.#init.main });
    return [];
  }

  #tell(command: string): void {
    this.#init.jvm().send(this.#init.id, command);
    this.#hasCommands = true;
  }

  #turn(reports: () => readonly string[]): void {
    this.#hasCommands = false;
    try {
      for (const line of reports()) {
        if (!this.isRunning) break;
        const report = JSON.parse(line) as Report;
        if (isSocketReport(report)) this.sockets.onReport(report);
        else this.#onReport(report);
      }
    } catch (error) {
      throw error instanceof JvmFailure ? this.#explained(error) : error;
    }
  }

  #setAlarm(alarm: number, { elapsed }: ClockReading): void {
    if (alarm === this.#alarm) return;
    this.#alarm = alarm;
    this.#actions.push({
      do: 'setAlarm',
      ms: alarm === NO_ALARM ? undefined : toMs(micros(alarm - elapsed)),
    });
  }

  /** The failure may be that of another client, whose timers have run in this turn. */
  #explained({ kind, message, frames, process = this.#init.id }: JvmFailure): JavaClientsError {
    const name = this.#init.allTurns.get(process)?.name;
    if (kind === 'stuck') return this.#error(`its thread ${message} never waits${stackText(frames)}`, name);
    return this.#error(kind === 'refused' ? message : `its JVM has failed (${message})`, name);
  }

  #onReport(report: Exclude<Report, SocketReport>): void {
    switch (report.type) {
      case 'log':
        this.#init.onFinding(report);
        if (this.#init.security.sasl !== undefined && REFUSALS.clientMechanism.sign.test(report.text))
          this.#onRefusal(report.text);
        break;
      case 'handshakeFailed':
        this.#onRefusal(report.text);
        break;
      case 'sealed':
        this.sockets.sealed.add(report);
        break;
      case 'statement':
        this.#nextPlace = report.place ?? undefined;
        this.#init.onFinding(report);
        break;
      case 'uncontrolled':
      case 'linkage':
      case 'caught':
      case 'awaited':
      case 'ownCopy':
      case 'uses':
        this.#init.onFinding(report);
        break;
      case 'uncaught':
      case 'deadlock':
      case 'exited':
        this.#end(report);
        break;
      case 'escaped':
        this.escaped.set(`${this.#starts} ${report.number}`, { ...report, error: firstLine(report.error) });
        break;
      case 'received':
        this.escaped.delete(`${this.#starts} ${report.number}`);
        break;
      case 'origin':
        this.sockets.onOrigin(report.xid, report);
        break;
      case 'reported':
        this.#emit({ ...report, value: JSON.stringify(report.value ?? null) });
        break;
      case 'fakeCalling':
      case 'fakeCalled':
        this.#onWay(report);
        break;
      case 'slept':
        this.#actions.push({ do: 'setTimer', timer: report.question, ms: 0, isWork: true });
        break;
      case 'missing':
        throw this.#error(missingClassText(report.name, this.#init.classPath));
      case 'failed':
        throw this.#error(report.reason);
      default:
        this.#emit(report);
    }
  }

  /** The thread waits for a timer of its process, so a pause or a crash at this event holds it back. */
  #onWay({ question, ...event }: Extract<Report, FakeEvent>): void {
    const ms = this.#isPolling(event)
      ? SLOW_POLL_MS
      : toMs(micros(1 + this.#init.random.int(LONGEST_WAY_MICROS)));
    this.#actions.push({ do: 'emit', event }, { do: 'setTimer', timer: question, ms });
  }

  #isPolling(event: FakeEvent): boolean {
    if (event.type === 'fakeCalling') return false;
    const answer = `${event.method} ${event.args} ${event.result}`;
    const isSame = event.result !== undefined && answer === this.#poll.answer;
    this.#poll = { answer, times: isSame ? this.#poll.times + 1 : 1 };
    return this.#poll.times > QUICK_POLLS;
  }

  #onRefusal(text: string): void {
    const reason = clientRefusalIn(text);
    if (reason !== undefined) this.#actions.push({ do: 'emit', event: { type: 'handshakeRefused', reason } });
  }

  #emit(event: CodeEvent): void {
    if (this.#nextPlace !== undefined) this.statementPlaces.set(event, this.#nextPlace);
    this.#nextPlace = undefined;
    this.#actions.push({ do: 'emit', event });
  }

  /** Differs: a JVM outlives a failed thread. Here the process ends, because the run has failed anyway. */
  #end(ending: Ending): void {
    // After SIGTERM it is the fault that has ended the process, and not its code.
    if (this.#isTerminated && ending.type === 'exited') {
      this.#init.onFinding({
        type: 'log',
        text: `the process ends after SIGTERM with the status ${ending.code}`,
      });
    } else {
      this.#init.onFinding(ending);
      this.#emit({ type: 'codeEnded', error: errorOf(ending) });
    }
    const isAbnormal = ending.type === 'exited' ? ending.code !== 0 : ending.type === 'uncaught';
    if (isAbnormal || this.#isTerminated) this.#excuseEscapes();
    const restarts = this.#init.main === SETUP_MAIN && ending.type === 'exited' && isAbnormal;
    this.#actions.push({
      do: 'exit',
      ...(isAbnormal && { isAbnormal }),
      ...(restarts && { restartAfterMs: RESTART_MS }),
    });
    this.#turns = undefined;
  }

  #error(reason: string, name = this.#init.name): JavaClientsError {
    return new JavaClientsError(`the Java client ${name} cannot run: ${reason}`);
  }
}
