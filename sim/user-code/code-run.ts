import timers from 'node:timers';
import { defined } from '../../protocol/assert.ts';
import { clientAddress } from '../../protocol/config.ts';
import type { Sid } from '../../protocol/ids.ts';
import { asError } from '../kernel/errors.ts';
import { Random } from '../kernel/random.ts';
import { clockTime, fromMs, toMs } from '../kernel/time.ts';
import type { RunPlan } from '../model/plan/plan.ts';
import { WALL_START_MS } from '../world/process/simulated-process.ts';
import { Simulation } from '../run/simulation.ts';
import { partyNames } from '../model/plan/party-names.ts';
import type { RunResult } from '../model/trace/result.ts';
import type { TraceSink } from '../model/trace/trace-events.ts';
import type { CodeView } from '../model/plan/client-code.ts';
import { ClientCodeError, type CodeProblem } from './client-code-error.ts';
import type { ClientFunction } from './client-function.ts';
import { withCodeEvidence } from './code-evidence.ts';
import { type EndChecks, EndOfRun } from './end-checks.ts';
import { stretchesWork } from '../model/plan/fault-plan.ts';
import { FunctionCode } from './function-code.ts';
import { type OwnChecks, type Report, Reports } from './reports.ts';
import {
  captureCall,
  deepenStacks,
  OperationCalls,
  requestLocation,
  userOrLibraryLocation,
} from './runtime/source-locations.ts';
import { inThisContext } from './runtime/async-context.ts';
import { watchAssertions } from './runtime/failed-assertions.ts';
import { unfaked } from './runtime/fake-timers.ts';
import { Host } from './runtime/own-process.ts';
import { isRandomFunction, prepareClockWatch, watchRealClocks } from './runtime/real-clocks.ts';
import { RunLocale } from './runtime/run-locale.ts';
import { installTrackingHooks } from './runtime/tracking-hooks.ts';
import { VirtualNode, warnNow } from './runtime/virtual-node.ts';
import { reportRejections } from './runtime/virtual-process.ts';
import { maxStepsAt, startWatchdog, turnBegins, turnEnds } from './runtime/watchdog.ts';
import type { NextStep } from './runtime/watchdog-thread.ts';

export interface CodeRunOptions {
  /** A plan from `withCode`. */
  readonly plan: RunPlan;
  readonly seed: string;
  readonly clients: Readonly<Record<string, ClientFunction>>;
  readonly checks: OwnChecks;
  readonly endChecks?: EndChecks | undefined;
  /** How much processor time one turn may use. */
  readonly busyLimitMs: number;
  readonly locale?: string | undefined;
  /** The user's function that makes fresh state. The run waits for it. */
  readonly beforeEach?: (() => unknown) | undefined;
  /** From this virtual time on, Zabsim delays the requests of a busy loop, so that the run has fewer events. */
  readonly slowsLoopsFromMs?: number | undefined;
  readonly sinks?: readonly TraceSink[] | undefined;
  /** Ends the run before its next turn. */
  readonly signal?: AbortSignal | undefined;
  /**
   * If this aborts before the run starts, the run never starts and its Promise never settles. So no code of a test
   * that has timed out runs during the next test.
   */
  readonly abandoned?: AbortSignal | undefined;
  /** Called at the moment when busy code is stopped. The run rejects with the same error a little later. */
  readonly onBusy?: (error: ClientCodeError) => void;
  /** Called for each loop of requests, value of the real machine, and use of a process that has ended. */
  readonly onWarning?: (message: string) => void;
}

export interface CodeRunResult {
  readonly result: RunResult;
  /** The plan with everything that the code has done. This plan repeats the run without the code. */
  readonly recordedPlan: RunPlan;
  /** The reports that the user's checks have got. */
  readonly reports: readonly Report[];
  /** The test has chosen no locale, and the user's code has called a function that uses the default locale. */
  readonly hasUsedDefaultLocale: boolean;
  readonly hasSlowedLoop: boolean;
}

/**
 * Runs a plan with user code as clients. The code runs exactly once, even if it fails, because tests may count what it
 * does. Rejects with ClientCodeError if the code cannot run in virtual time, and with the reason of `signal` if the
 * signal aborts.
 */
export async function runCode(options: CodeRunOptions): Promise<CodeRunResult> {
  if (options.beforeEach !== undefined && !options.abandoned?.aborted) await options.beforeEach();
  prepareClockWatch();
  const run = new CodeRun(options);
  const ended = await run.run();
  options.signal?.throwIfAborted();
  if (run.keptState !== undefined) options.onWarning?.(new ClientCodeError(run.keptState).message);
  for (const { client, machineReads } of run.codes)
    for (const warning of machineReads.warningsFor(client)) options.onWarning?.(warning);
  const result = defined(ended, 'the result of a run that was not aborted');
  const advice = run.codes.flatMap(({ adviceByCheck }) => adviceByCheck);
  return {
    result: withCodeEvidence(result, run.failureLocation, advice),
    recordedPlan: run.recordedPlan(result),
    reports: run.reports,
    hasUsedDefaultLocale: run.locale.hasUsedDefault,
    hasSlowedLoop: run.codes.some(({ loops }) => loops.hasSlowed),
  };
}

/** Node's real functions. A run replaces the global ones, and so do the fake timers of a test. */
const nextTick = unfaked(process, 'nextTick').bind(process);
const setImmediate = unfaked(timers, 'setImmediate');
const queueMicrotask = unfaked(globalThis, 'queueMicrotask');

/** Real clients can wake each other only through ZooKeeper, so code must not act outside of its own turn. */
const OUT_OF_TURN = "has waited for another client's code, which no message of the simulation can explain";

const SHARED_STATE =
  'All clients and all runs share the variables of modules, so your code or a library may have kept a client, a Promise or a callback of another client or of an earlier run. Create these inside the function of the client, or load the code with `asProcess`, which gives each process its own modules';

const KEPT_RANDOM =
  'A module has kept it before Zabsim was loaded: import `zabsim` before that module, or load it with `asProcess`';

const KEPT_STATE =
  'has used a client or a context of an earlier run or of a process that has ended, which has no effect';

/**
 * Code with more turns in one virtual second is stopped. Such code loops over something that takes no virtual time,
 * such as `sleep(0)`, so the run would never reach its end.
 */
const MAX_TURNS_PER_SECOND = 20_000;

/** Settles the `Promise` of a run. An aborted run has no result. */
interface Settlers {
  readonly resolve: (result: RunResult | undefined) => void;
  readonly reject: (error: Error) => void;
}

/**
 * Alternates between the simulation, which is synchronous, and user code, which is asynchronous. Whenever something
 * wakes the code of a client, the simulation pauses for one turn of that code:
 *
 * 1. The answer, event or timer resolves a `Promise` or calls a callback of the code.
 * 2. `#afterReadyCode` waits until all code that this has made ready has run.
 * 3. The actions of the code become one step of its simulated process, and the simulation continues.
 *
 * The event loop never gets control during a run, so neither real timers nor files can reach the code. This makes runs
 * repeatable. README.md has the whole design.
 */
class CodeRun {
  readonly locale: RunLocale;
  readonly #options: CodeRunOptions;
  readonly #simulation: Simulation;
  readonly #codes: ReadonlyMap<string, FunctionCode>;
  readonly #reports: Reports;
  readonly #node: VirtualNode;
  readonly #calls: OperationCalls;
  /** The code that has its turn. Undefined while the simulation runs. */
  #current: FunctionCode | undefined = undefined;
  #failure: { readonly location: string | undefined } | undefined = undefined;
  /** The first use of an ended process's client or context. It only warns, because the code may not depend on it. */
  keptState: CodeProblem | undefined = undefined;
  /** The first call of a random function that does not follow the seed. */
  #realDraw: Omit<CodeProblem, 'atMs'> | undefined = undefined;
  #isOver = false;
  #debuggerSteps = 0;
  #undo: readonly (() => void)[] = [];

  constructor(options: CodeRunOptions) {
    const { plan, seed, clients, checks, endChecks = {} } = options;
    this.#options = options;
    const random = new Random(seed);
    const taken = new Set<string | number>();
    this.#codes = new Map(
      Object.entries(clients).map(([name, run]) => [
        name,
        new FunctionCode(name, run, {
          random: random.stream(`code/${name}`),
          jobRandom: random.stream(`jobs/${name}`),
          servers: serversOf(plan, name),
          chroot: plan.clients.find((client) => client.name === name)?.chroot ?? '',
          newHost: () => new Host(name, random, taken),
          marksWork: stretchesWork(plan.timeline),
        }),
      ]),
    );
    const nameOf = partyNames(plan);
    this.#calls = new OperationCalls((party) => this.#codes.get(nameOf(party))?.lastExit);
    this.#reports = new Reports(checks, { keepsAll: plan.endChecks !== undefined });
    const end = new EndOfRun(plan, endChecks);
    this.#simulation = new Simulation(plan, seed, {
      code: this.#codes,
      sinks: [this.#calls, end, ...(options.sinks ?? [])],
      checkEnd: (tree) => end.judge(this.#reports.all, tree),
      places: () => this.#calls.locations(nameOf),
      usedPromises: () => [...this.#codes.values()].flatMap(({ contextUse }) => contextUse.promises),
      codeView: { ...viewOf(this.#codes), readsOnlyReports: (check) => endChecks[check]?.length === 1 },
    });
    this.locale = new RunLocale(options.locale);
    const ofChecks = random.stream('checks');
    this.#node = new VirtualNode(this.locale, () => {
      const code = this.#current;
      const elapsedMs = this.#nowMs;
      return { code, random: code?.random ?? ofChecks, elapsedMs, wallMs: WALL_START_MS + elapsedMs };
    });
  }

  get codes(): readonly FunctionCode[] {
    return [...this.#codes.values()];
  }

  get reports(): readonly Report[] {
    return this.#reports.all;
  }

  /** The source location at which the first client to fail has failed. */
  get failureLocation(): string | undefined {
    return this.#failure?.location;
  }

  /** Source locations are resolved only for a run that has failed, because reading stacks is slow. */
  recordedPlan({ verdict }: RunResult): RunPlan {
    const plan = this.#simulation.recordedPlan;
    return { ...plan, places: verdict === 'kept' ? undefined : this.#calls.locations(partyNames(plan)) };
  }

  /**
   * Yields to the event loop once before the run begins, so that a test with many runs does not block its process. Then
   * waits until all microtasks from outside the run are done, because Node would drop them if the watchdog ended a
   * client's code.
   */
  run(): Promise<RunResult | undefined> {
    return new Promise((resolve, reject) => {
      setImmediate(() => {
        this.#afterReadyCode(() => {
          if (!this.#options.abandoned?.aborted) this.#begin({ resolve, reject });
        });
      });
    });
  }

  #begin({ resolve, reject }: Settlers): void {
    this.#node.install();
    this.#undo = [
      ...installTrackingHooks(this.#node, () => this.#current?.process.waits),
      ...watchAssertions((error) => this.#current?.onAssertion(error)),
      watchRealClocks((name, place) => this.#onRealCall(name, place)),
      deepenStacks(),
    ];
    startWatchdog(this.#options.busyLimitMs, (mayStep) => this.#onBusy(mayStep, reject));
    this.#continue({
      resolve: (result) => {
        this.#end();
        resolve(result);
      },
      reject: (error) => {
        this.#end();
        reject(error);
      },
    });
  }

  #end(): void {
    turnEnds();
    this.#isOver = true;
    for (const code of this.#codes.values()) code.process.isDead = true;
    for (const undo of this.#undo) undo();
    this.#node.uninstall();
  }

  /** A real clock only warns, because it stands almost still during a run. A real random value always differs. */
  #onRealCall(name: string, place: string): void {
    const code = this.#current;
    if (code === undefined || !isRandomFunction(name)) return code?.machineReads.addClock(name, place);
    const what = `has called the real \`${name}\`, so that no seed can repeat this run`;
    this.#realDraw ??= { client: code.client, place, what, advice: KEPT_RANDOM };
  }

  /** The watchdog calls this method on top of the stack of code that has used up its processor time. */
  #onBusy(mayStep: boolean, reject: Settlers['reject']): NextStep {
    const call = captureCall();
    if (this.#debuggerSteps++ < maxStepsAt(call, mayStep)) return 'stepInto';
    const error = new ClientCodeError({
      client: defined(this.#simulation.awaited, 'the client whose code runs'),
      atMs: this.#nowMs,
      place: userOrLibraryLocation(call),
      what: `has computed since ${this.#nowText} without waiting for anything`,
      advice: `It was stopped after ${this.#options.busyLimitMs / 1000} s of processor time. ${this.#current?.process.waits.loopHint ?? 'If it needs more, set `busyLimit`'}`,
    });
    this.#end();
    // The rejection has to wait for the event loop, because Node drops all microtasks when it ends the code.
    setImmediate(() => reject(error));
    this.#options.onBusy?.(error);
    return 'terminate';
  }

  /** Advances the simulation until code has to run, and begins the turn of that code. */
  #continue(settlers: Settlers): void {
    if (this.#options.signal?.aborted === true) return settlers.resolve(undefined);
    try {
      const result = this.#simulation.advance(Infinity);
      if (result !== undefined) return settlers.resolve(result);
      const code = defined(this.#codes.get(this.#simulation.awaited ?? ''), 'the code that has its turn');
      this.#current = code;
      this.#node.switchTo(code.own);
      turnBegins();
      code.process.waits.beginTurn(this.#simulation.cluster.queue.now);
      inThisContext(() => code.beginTurn())();
      this.#afterReadyCode(() => this.#finishTurn(code, settlers));
    } catch (error) {
      settlers.reject(asError(error));
    }
  }

  #finishTurn(code: FunctionCode, settlers: Settlers): void {
    reportRejections();
    this.#current = undefined;
    const loop = code.loops.endTurn(code.process, this.#nowMs, this.#options.slowsLoopsFromMs);
    if (loop !== undefined) warnNow(() => this.#options.onWarning?.(loop));
    const { waits, isWaiting } = code.process;
    const actions = waits.endTurn(code.endTurn(), {
      isWaiting,
      isUnfinished: code.isUnfinished,
      isStuck: code.isBeyondWaking,
    });
    if (code.process.isDead && code.error instanceof TypeError) waits.onTypeError();
    if (code.hasFailed) this.#failure ??= { location: locateFailure(code) };
    this.keptState ??= keptStateOf(code, this.#nowMs);
    const problem = this.#realDraw ?? this.#callOutOfTurn() ?? this.#problemOf(code);
    if (problem !== undefined) return settlers.reject(new ClientCodeError({ ...problem, atMs: this.#nowMs }));
    try {
      const judged = this.#reports.judged(code.client, this.#nowMs, actions);
      turnEnds();
      this.#simulation.finishTurn(judged);
    } catch (error) {
      return settlers.reject(asError(error));
    }
    this.#continue(settlers);
  }

  #callOutOfTurn(): Omit<CodeProblem, 'atMs'> | undefined {
    for (const { client, process } of this.#codes.values())
      if (process.callOutOfTurn !== undefined)
        return {
          client,
          place: userOrLibraryLocation(process.callOutOfTurn),
          what: OUT_OF_TURN,
          advice: SHARED_STATE,
        };
    return undefined;
  }

  #problemOf(code: FunctionCode): Omit<CodeProblem, 'atMs'> | undefined {
    const { client, process } = code;
    if (code.isStuck && process.waits.waitsOutside)
      return (
        keptStateOf(code, this.#nowMs) ?? {
          client,
          place: process.waits.waitLocation,
          what: `has waited since ${this.#nowText} for something outside of the simulation`,
          advice: `Files, sockets and other processes have no virtual time: read what you need before the run. ${SHARED_STATE}`,
        }
      );
    if (code.countTurn(Math.floor(this.#nowMs / 1000)) <= MAX_TURNS_PER_SECOND) return undefined;
    const what = `repeats something that takes no time, again and again until ${this.#nowText}`;
    return { client, place: process.waits.waitLocation, what };
  }

  /**
   * Calls `run` when no microtask and no tick is left. A microtask requests a tick, and Node runs that tick only after
   * all other microtasks. If user code has requested a tick too, its tick may have resolved another `Promise`, so the
   * wait is repeated.
   */
  #afterReadyCode(run: () => void): void {
    queueMicrotask(() => {
      nextTick(() => {
        if (this.#isOver) return;
        const isIdle = !this.#node.hasTicked;
        this.#node.hasTicked = false;
        if (isIdle) run();
        else this.#afterReadyCode(run);
      });
    });
  }

  get #nowMs(): number {
    return toMs(this.#simulation.cluster.queue.now);
  }

  get #nowText(): string {
    return clockTime(fromMs(this.#nowMs));
  }
}

const keptStateOf = (
  { client, process: { callOfEndedProcess: call } }: FunctionCode,
  atMs: number,
): CodeProblem | undefined =>
  call && { client, atMs, place: userOrLibraryLocation(call), what: KEPT_STATE, advice: SHARED_STATE };

/** Where the code has thrown its error, or else where it waits forever. */
const locateFailure = ({ error, process }: FunctionCode): string | undefined =>
  error instanceof Error ? userOrLibraryLocation(error) : process.waits.waitLocation;

const viewOf = (codes: ReadonlyMap<string, FunctionCode>): CodeView => ({
  awaitedBy: (client) => codes.get(client)?.process.waits.awaited,
  placeOf: requestLocation,
  hints: () =>
    [...codes.values()].flatMap(({ client, process }) => {
      const { hint } = process.waits;
      return hint === undefined ? [] : [`${client} ${hint}`];
    }),
});

function serversOf({ ensemble, clients }: RunPlan, name: string): ReadonlyMap<string, Sid> {
  const { servers = [] } = clients.find((client) => client.name === name) ?? {};
  const known = ensemble.servers.filter(({ sid }) => servers.includes(sid));
  return new Map(known.map((server) => [clientAddress(server), server.sid]));
}
