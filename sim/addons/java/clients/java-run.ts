import { stretchesWork } from '../../../model/plan/fault-plan.ts';
import { assert } from '../../../../protocol/assert.ts';
import type { RequestBody } from '../../../../protocol/client-packets.ts';
import { JUDGED_BY } from '../../../judge/checkers/promise-names.ts';
import type { SealedJvm } from '../jvm/sealed-jvm.ts';
import { fromMs, type Micros, toMs, micros } from '../../../kernel/time.ts';
import type { CodeView } from '../../../model/plan/client-code.ts';
import {
  ABILITY_TO_FAIL,
  AT_END,
  hasAtEnd,
  type JavaRun,
  type JavaRunInit,
  SETUP_MAIN,
  classOptionsOf,
} from '../../../model/plan/java-clients.ts';
import type { EndCheckPlan, OperationLocations, RunPlan } from '../../../model/plan/plan.ts';
import { STATEMENT_TYPES, StatementNumbers } from '../../../model/trace/statements.ts';
import { asSent } from '../../../world/workload/hidden-logins.ts';
import { lockstepSettingsOf } from '../plan/real-settings.ts';
import { WALL_START_MS } from '../../../world/process/simulated-process.ts';
import {
  type ClientThreads,
  distinctErrors,
  type JavaLogEntry,
  type SwallowedError,
  type UncontrolledCall,
} from '../../../model/trace/java-evidence.ts';
import { clientIndex, clientParty, isClient, type Party } from '../../../model/trace/party.ts';
import type { TraceEvent, TraceEventType } from '../../../model/trace/trace-events.ts';
import { held, notTested, type PartOutcome, worstOutcome } from '../../../model/trace/outcome.ts';
import type { RunResult } from '../../../model/trace/result.ts';
import { ClientWork } from './client-work.ts';
import { CuratorHistory } from './curator/history.ts';
import { curatorDefect } from './curator/signs.ts';
import { type ProcessReport, inOneLine, JavaCode } from './java-code.ts';
import { secured } from './secured.ts';
import type { Turns } from './turns.ts';
import { Addresses } from './addresses.ts';

/** A run keeps between one and two times so many entries of the log, and always those just before its first failure. */
const KEPT_ENTRIES = 10_000;
/** Evidence has the threads of so many processes at most, so that it stays readable. */
const MAX_DUMPS = 8;

const READ: ReadonlySet<TraceEventType> = new Set<TraceEventType>([
  ...(['invoked', 'answered', 'proposed', 'keeperState', 'watchEvent', 'resumed'] as const),
  ...(['started', 'crashed', 'codeEnded', 'fault', 'streamOpened', 'fakeCalling', 'stated'] as const),
  ...STATEMENT_TYPES,
]);

/** The Java clients of one run, and the evidence that only their running code gives. */
export class RunningClients implements JavaRun {
  readonly code = new Map<string, JavaCode>();
  readonly usedPromises = new Set<string>();
  readonly awaitedAssertions = new Map<string, number>();
  readonly uncontrolled: UncontrolledCall[] = [];
  readonly threads: ClientThreads[] = [];
  readonly log: JavaLogEntry[] = [];
  droppedEntries = 0;
  readonly #places = new Map<string, Map<string, number[]>>();
  readonly #statements = new StatementNumbers();
  readonly view: CodeView = {
    awaitedBy: () => undefined,
    hints: () => this.#hints,
    placeOf: (body) => this.#placeOfBody.get(body),
    onBroken: (promise, clients) => {
      this.#hasFailed = true;
      this.#hints = [...this.#caught.splice(0), ...[...this.#linkageErrors.values()].map(linkageHint)];
      if (promise !== JUDGED_BY.within) return;
      this.dumpThreads(clients);
      this.#hints.push(...clients.slice(0, MAX_DUMPS).flatMap((client) => this.#whyLate(client)));
    },
    defectBehind: (violation, state) => {
      const codeOf = (party: Party) => this.code.get(this.#nameOf(party));
      const swallowedBy = (party: Party) => [...(codeOf(party)?.escaped.values() ?? [])];
      return curatorDefect(violation, { ...state, history: this.#history, swallowedBy }, (party) =>
        codeOf(party)?.isRunning === true ? this.#threadsOf(this.#nameOf(party)) : [],
      );
    },
  };
  readonly addresses: Addresses;
  readonly #history = new CuratorHistory();
  readonly #work = new Map<string, ClientWork>();
  readonly #plan: RunPlan;
  readonly #now: () => Micros;
  readonly #placeOfBody = new WeakMap<RequestBody, string>();
  /** One for each place. */
  readonly #linkageErrors = new Map<string, SwallowedError>();
  /** Advice on the failed assertion that is reported next, if the code catches it. */
  readonly #caught: string[] = [];
  /** The clients that have changed their own copy of each thing. */
  readonly #ownCopies = new Map<string, Set<string>>();
  /** About the check that has broken last, the most telling first. */
  #hints: string[] = [];
  #hasThrown = false;
  #testsProgress = false;
  #hasFailed = false;
  #isOver = false;

  constructor(
    { plan, random, now, quietTime }: JavaRunInit,
    sealed: SealedJvm,
    classPath: readonly string[],
  ) {
    this.#plan = plan;
    this.#now = now;
    const settings = lockstepSettingsOf(plan);
    this.addresses = new Addresses(plan, settings.securePort);
    const jvm = (): SealedJvm => {
      assert(!this.#isOver, 'a later run has taken the Java clients');
      return sealed;
    };
    const allTurns = new Map<number, Turns>();
    for (const [id, { name, java, servers: own, chroot = '' }] of plan.clients.entries()) {
      if (java === undefined) continue;
      const security = settings.securityOf(java);
      const connectString = this.addresses.connectString(own, security) + chroot;
      const onFinding = (finding: ProcessReport): void => this.#onFinding(clientParty(id), finding);
      const init = {
        ...secured(java, name, security),
        security,
        jvm,
        id,
        name,
        connectString,
        addresses: this.addresses,
        onFinding,
        marksWork: stretchesWork(plan.timeline),
      };
      this.#work.set(name, new ClientWork(java));
      this.code.set(
        name,
        new JavaCode({ ...init, classPath, allTurns, quietTime, random: random.stream(`code/${name}`) }),
      );
    }
  }

  /** A later run takes the JVM. */
  end(): void {
    this.#isOver = true;
  }

  get idleClients(): ReadonlyMap<string, string> {
    const [all, idle] = [[...this.#work.values()], new Map<string, string>()];
    for (const [name, work] of this.#work) {
      const why = work.whyIdle(all);
      if (why !== undefined) idle.set(name, why);
    }
    return idle;
  }

  /** The errors that fail no run, and that the test has not allowed either. */
  get swallowed(): readonly SwallowedError[] {
    const exceptions = [...this.code.values()]
      .flatMap(({ escaped }) => [...escaped.values()])
      .flatMap(({ error, place, isOwed, isAllowed }) => (isOwed || isAllowed ? [] : { error, place }));
    return distinctErrors([...this.#linkageErrors.values(), ...exceptions]);
  }

  /** The failure message if a task died of an unread exception, or a process exited with an error while connected. */
  get #unhandled(): string | undefined {
    for (const [client, { escaped }] of this.code) {
      const escape = [...escaped.values()].find(({ isOwed, isAllowed }) => isOwed && !isAllowed);
      if (escape !== undefined) return unhandledText(escape);
      const status = this.#work.get(client)?.failedExit;
      if (status !== undefined) return exitText(status);
    }
    return undefined;
  }

  /** Of these things several processes have each changed a copy of their own. */
  get unshared(): readonly string[] {
    return [...this.#ownCopies].flatMap(([what, clients]) => (clients.size > 1 ? [what] : [])).sort();
  }

  /** A stuck thread may be the reason why an expectation is missed, or why something is not tested. */
  evidenceFor({ outcome, outcomes: judged, verdict }: RunResult): ReturnType<JavaRun['evidenceFor']> {
    if (outcome !== 'held' && verdict !== 'broken') this.dumpThreads();
    const { threads, log, droppedEntries, swallowed, unshared } = this;
    const outcomes = [
      ...(this.#plan.control === undefined ? judged : judged.map((part) => this.#withCrash(part))),
      ...unshared.map(unsharedPart),
      ...(this.#testsProgress ? [OF_PROGRESS] : []),
    ];
    return {
      outcomes,
      outcome: worstOutcome(outcomes),
      ...classOptionsOf(this.#plan.java),
      javaClients: { threads, log, droppedEntries },
      ...(swallowed.length > 0 && { swallowed }),
      ...(unshared.length > 0 && { unshared }),
    };
  }

  #withCrash(part: PartOutcome): PartOutcome {
    const hasExited = this.#work.values().some(({ failedExit }) => failedExit !== undefined);
    const isOfExit =
      part.name === 'code-survives' && part.outcome === 'failed' && hasExited && !this.#hasThrown;
    return isOfExit ? { ...part, isCrash: true } : part;
  }

  /** Only now is it certain that the code will not look at an exception. An earlier failure may have caused it. */
  checkEnd(): readonly EndCheckPlan[] | undefined {
    const because = this.#hasFailed ? undefined : this.#unhandled;
    const atEnd = this.#runAtEnd();
    return because === undefined ? atEnd : [{ check: 'code-survives', because }, ...(atEnd ?? [])];
  }

  /** A process that has failed leaves its work undone, so the check would only report that failure again. */
  #runAtEnd(): readonly EndCheckPlan[] | undefined {
    if (!hasAtEnd(this.#plan)) return undefined;
    if (this.threads.some(({ kind }) => kind !== 'stuck')) return [];
    const { clients } = this.#plan;
    let because: string | undefined;
    const onFinding = (finding: ProcessReport): void => {
      if (finding.type === 'uncaught') because = inOneLine(finding.error);
      if (finding.type !== 'exited') this.#onFinding(clientParty(clients.length), finding, AT_END);
    };
    const code = this.code.get(clients.find(({ java }) => java?.main === SETUP_MAIN)?.name ?? '');
    code?.runAtEnd({ id: clients.length, onFinding }, micros(fromMs(WALL_START_MS) + this.#now()));
    return [{ check: AT_END, because }];
  }

  get places(): OperationLocations {
    return Object.fromEntries([...this.#places].map(([name, places]) => [name, Object.fromEntries(places)]));
  }

  #notePlace(client: string, place: string | undefined, number: number | undefined): void {
    if (place === undefined || number === undefined) return;
    const places = this.#places.getOrInsertComputed(client, () => new Map<string, number[]>());
    places.getOrInsertComputed(place, () => []).push(number);
  }

  dumpThreads(first: readonly string[] = []): void {
    if (this.#isOver) return;
    const names = [...new Set([...first, ...this.code.keys()])];
    for (const client of names.filter((name) => this.code.get(name)?.isRunning).slice(0, MAX_DUMPS))
      this.#addThreads({ kind: 'stuck', client, threads: this.#threadsOf(client) });
  }

  reads(type: TraceEventType): boolean {
    return READ.has(type);
  }

  onEvent(at: Micros, party: Party, event: TraceEvent): void {
    const name = this.#nameOf(party);
    this.#history.onEvent(at, party, event);
    if (event.type === 'crashed') this.code.get(name)?.onCrashed();
    if (event.type === 'started') this.#work.get(name)?.onStarted();
    if (event.type === 'codeEnded') this.#work.get(name)?.onEnded(event.error);
    if (event.type === 'fakeCalling') this.#work.get(name)?.onCheck();
    if (event.type === 'keeperState') this.#work.get(name)?.onState(event.state);
    if (event.type === 'stated') this.#testsProgress ||= event.word === 'testsProgress';
    if (event.type === 'fault' && event.struck.length > 0)
      for (const work of this.#work.values()) work.onFault();
    if (event.type === 'streamOpened')
      for (const end of [party, event.to]) this.#work.get(this.#nameOf(end))?.onPeer();
    const statement = this.#statements.next(party, event);
    this.#notePlace(name, this.code.get(name)?.statementPlaces.get(asSent(event)), statement);
    if (event.type !== 'invoked') return;
    const origin = this.code.get(name)?.origins.get(event.op);
    this.#work.get(name)?.onRequest(event.body, origin?.methods ?? '');
    if (origin !== undefined) this.#history.onInvoked(at, party, event, origin);
    this.#notePlace(name, origin?.place, event.op);
    if (origin?.place !== undefined) this.#placeOfBody.set(event.body, origin.place);
  }

  #nameOf(party: Party): string {
    return (isClient(party) ? this.#plan.clients[clientIndex(party)]?.name : undefined) ?? '';
  }

  #onFinding(party: Party, finding: ProcessReport, client = this.#nameOf(party)): void {
    this.#hasThrown ||= finding.type === 'uncaught';
    switch (finding.type) {
      case 'log': {
        const { type: _, ...entry } = finding;
        this.#work.get(client)?.onLog(entry);
        this.#history.onLog(party, entry);
        return this.#addEntry(client, entry);
      }
      case 'exited':
        this.#work.get(client)?.onExit(finding.isAllowed ? 0 : finding.code);
        return this.#addEntry(client, { text: `the process ends with the status ${finding.code}` });
      case 'uncontrolled':
        return void this.uncontrolled.push(finding);
      case 'linkage':
        return void this.#linkageErrors.set(finding.place, { error: finding.error, place: finding.place });
      case 'caught':
        return void this.#caught.push(caughtHint(finding.file));
      case 'awaited': {
        const times = this.awaitedAssertions.get(finding.place) ?? 0;
        return void this.awaitedAssertions.set(finding.place, times + Number(finding.hasHeld));
      }
      case 'ownCopy':
        return void this.#ownCopies.getOrInsertComputed(finding.what, () => new Set()).add(client);
      case 'uses':
        if (finding.method === 'ZooKeeper') this.#work.get(client)?.onHandle();
        for (const [method, promise] of Object.entries(JUDGED_BY))
          if (method === finding.method) this.usedPromises.add(promise);
        return;
      case 'statement':
        this.#work.get(client)?.onCheck();
        return void this.#history.of(party).statements.push({ ...finding, at: this.#now() });
      case 'uncaught': {
        this.#history.of(party).uncaught = finding;
        const { thread: name, error, stack, isAssertion } = finding;
        const threads = [{ name, state: `threw ${error}`, holds: [], stack }];
        return this.#addThreads({ kind: 'uncaught', client, threads, isAssertion });
      }
      case 'deadlock': {
        const cycle = this.#threadsOf(client).filter(({ name }) => finding.names.includes(name));
        return this.#addThreads({ kind: 'deadlock', client, threads: cycle });
      }
    }
  }

  #whyLate(client: string): readonly string[] {
    const code = this.code.get(client);
    if (code?.isRunning !== true) return [];
    const lastErrors = [...code.escaped.values()].slice(-1);
    return [
      ...blockedHints(client, this.#threadsOf(client)),
      ...lastErrors.map((error) => swallowedHint(client, error)),
    ];
  }

  #threadsOf(client: string): ClientThreads['threads'] {
    return (this.code.get(client)?.threads ?? []).filter(({ name }) => !name.startsWith('zabsim-'));
  }

  #addThreads(dump: Omit<ClientThreads, 'atMs'>): void {
    if (this.threads.filter((one) => one.kind === dump.kind).length < MAX_DUMPS)
      this.threads.push({ ...dump, atMs: toMs(this.#now()) });
  }

  #addEntry(client: string, entry: Omit<JavaLogEntry, 'atMs' | 'client'>): void {
    this.log.push({ atMs: toMs(this.#now()), client, ...entry });
    if (this.log.length <= 2 * KEPT_ENTRIES) return;
    this.droppedEntries += (this.#hasFailed ? this.log.splice(-1) : this.log.splice(0, KEPT_ENTRIES)).length;
  }
}

const OF_PROGRESS: PartOutcome = {
  ...ABILITY_TO_FAIL,
  ...held('the test says that it tests progress alone', { count: 1 }),
};

const unsharedPart = (what: string): PartOutcome => ({
  kind: 'clients',
  name: what,
  ...notTested(
    `the processes share nothing: each has changed its own copy. Make it a fake with sim.shared, or if that is intended, add Sim.perProcess("${what.replace(/^(the static field|the|a) /, '')}")`,
  ),
});

/** The first line is the message of the failure. `java.net.ConnectException: refused` is named `ConnectException`. */
const unhandledText = ({ error, place }: SwallowedError): string =>
  `a task or callback ended with an exception that nobody looked at: ${error}\nat ${place}\nif that is intended, add Sim.mayThrow("${error.replace(/:.*/, '').replace(/.*[.$]/, '')}")`;

const exitText = (status: number): string =>
  `a process ended with the exit status ${status} without a lost connection\nif that is intended, add Sim.mayExit(${status})`;

// The causes of a failure that only running Java code shows. They are evidence, and decide no verdict.

const linkageHint = ({ error, place }: SwallowedError): string =>
  `before that, a library logged ${error}, at ${place}. Such an error usually means that the jars do not fit each other or the JDK`;

const caughtHint = (file: string): string =>
  `the code catches this error; if it validates input in this way, add Sim.mayCatch("${file}")`;

const swallowedHint = (client: string, { error, place }: SwallowedError): string =>
  `before that, ${client} threw ${error}, at ${place}, and nothing handled it`;

/** Computing takes no virtual time, so an event thread that is inside of a callback between two turns is blocked. */
const blockedHints = (client: string, threads: ClientThreads['threads']): readonly string[] =>
  threads
    .filter(({ stack }) => stack.some((frame) => frame.includes('.ClientCnxn$EventThread.processEvent(')))
    .map(({ name, state, stack }) => {
      const place = stack.find((frame) => !frame.startsWith('java.base/'));
      return `the thread "${name}" of ${client} ${state}, at ${place}. Until it goes on, its session delivers no watch event and no callback`;
    });
