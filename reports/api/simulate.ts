import { refuseUnknownOptions } from '../../sim/kernel/nearest-word.ts';
import { refuseToGuess } from '../../scenarios/io/release-not-tested.ts';
import { unknownVersionsOf } from '../../sim/model/plan/plan-release.ts';
import { withExplanation } from '../../scenarios/explain/experiments/explain.ts';
import { releaseNamed } from '../../protocol/release/release.ts';
import { expectedRelease } from '../../scenarios/format/release.ts';
import { ScenarioError } from '../../scenarios/io/errors.ts';
import { refusalOfCalls } from '../../sim/model/plan/fault-plan.ts';
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import type { RunResult } from '../../sim/model/trace/result.ts';
import { runSimulation as runPlan, type SimulationOptions } from '../../sim/run/simulation.ts';
import { BUILD_ID } from '../../scenarios/io/build-id.ts';
import type { CodeRunOptions } from '../../sim/user-code/code-run.ts';
import { withCode } from '../../sim/user-code/code-plan.ts';
import { type Time, toMilliseconds } from '../../sim/user-code/time.ts';
import type { ClientFunction } from '../../sim/user-code/client-function.ts';
import type { EndChecks } from '../../sim/user-code/end-checks.ts';
import type { OwnChecks } from '../../sim/user-code/reports.ts';
import { checkLocale } from '../../sim/user-code/runtime/run-locale.ts';
import { judged } from '../../scenarios/series/green.ts';
import { furtherSeeds } from '../../scenarios/series/further-seeds.ts';
import { drive } from '../../scenarios/io/drive-search.ts';
import { FORGOTTEN_AWAIT, ORIGIN, type RunOrigin, STILL_RUNNING } from './origin.ts';
import { namedPlan, trialInputOf, withOverrides } from './loaded-plan.ts';
import { givenPlan } from './plans.ts';
import { addToSample } from './properties/samples.ts';
import { type EndedRun, type LoneRun, rerun, runAlone, runInProperty, sourceOf } from './run-clients.ts';
import { endOfTest, runningTest, type RunningTest } from './runners/running-test.ts';
import type { TestEnd } from './runners/test-end.ts';
import { checkMayBreak, warnOnce } from './warnings.ts';
import { unreadText } from './matchers/explain.ts';
import { drawOf } from './matchers/property.ts';
import { UnreadFailures } from './matchers/unread-failures.ts';

export interface SimulateOptions {
  /**
   * A string or a number. The default is the seed in the failure file, if you run one, or else `ZABSIM_SEED`, or else
   * 1, and further seeds if that one does not test everything.
   */
  readonly seed?: string | number;
  /**
   * Replaces the scenario's release: a version with its known defects, such as `3.4.13`, or a single defect, such as
   * `ZOOKEEPER-1419`.
   */
  readonly release?: string;
  /** The path of a `zoo.cfg` that replaces the scenario's ensemble. For a plan, pass the path to `planAt` instead. */
  readonly config?: string;
  /**
   * An `AbortSignal` that ends the run with its reason. Zabsim checks it before the run, and each time your code has
   * run. A real timer can abort only between two runs.
   */
  readonly signal?: AbortSignal | undefined;
  /** With `true`, failures get their chains, and trials if the scenario is a file. It can't be used with `clients`. */
  readonly explain?: boolean;
  /** With `true`, doubts and advice fail the test too. Otherwise they are warnings. */
  readonly strict?: boolean | undefined;
  /** The name of a promise or check whose failure the test expects, or a list of names. */
  readonly mayBreak?: string | readonly string[] | undefined;
  readonly clients?: undefined;
}

export interface SimulateCodeOptions extends Omit<SimulateOptions, 'clients' | 'explain'> {
  /**
   * Maps the name of each client to its code: `{ alice: worker, bob: worker }`. The code replaces the operations of the
   * scenario's client with that name. A new name adds a client.
   */
  readonly clients: Readonly<Record<string, ClientFunction>>;
  /** Checks of your own for what the code reports, by name. */
  readonly checks?: OwnChecks | undefined;
  /** Checks of your own that run once, at the end, on all reports and the znodes. */
  readonly endChecks?: EndChecks | undefined;
  /**
   * The CPU time that your code may use without waiting, before the run stops. The default is `3s`, and `Infinity`
   * removes the limit.
   */
  readonly busyLimit?: Time;
  /**
   * `false` runs your code only once for each call: without the control runs and sabotages that show whether your test
   * can fail, and without further seeds. Use it if the test counts what its code does across all runs.
   */
  readonly controls?: boolean;
  /** With `true`, the test only has to show that the code keeps working, so it need not notice a sabotage. */
  readonly testsProgress?: boolean | undefined;
  /** Called before each run, also before control runs and sabotages. Make fresh state here, such as a fake database. */
  readonly beforeEach?: (() => unknown) | undefined;
  /** The locale that the code sees during the run, such as `de-DE`. The default is `en-US` on every machine. */
  readonly locale?: string | undefined;
}

const OPTIONS: readonly (keyof SimulateOptions | keyof SimulateCodeOptions)[] = [
  ...(['seed', 'release', 'config', 'signal', 'explain', 'strict', 'mayBreak'] as const),
  ...([
    'clients',
    'checks',
    'endChecks',
    'busyLimit',
    'controls',
    'testsProgress',
    'locale',
    'beforeEach',
  ] as const),
];

const OPTIONS_OF_RUN: readonly (keyof SimulationOptions)[] = [
  ...(['slices', 'sinks', 'messages', 'checkers', 'redraw', 'onDraw'] as const),
  ...(['asked', 'checkEnd', 'code', 'codeView', 'places', 'usedPromises'] as const),
];

const NEEDS_CLIENTS = 'expected `clients` too; write `clients: {}` for a run without code';

const DEFAULT_BUSY_LIMIT = '3s';

/**
 * Runs a plan, a scenario file, or a scenario of the library by its name. The result is the object that
 * `zabsim run --json` prints. A broken promise is part of the result, and fails the test if no assertion looks at it.
 */
export function simulate(scenario: RunPlan | string, options?: SimulateOptions): RunResult;
/** Runs a scenario with your own code as clients. That code is asynchronous, so the result is a `Promise`. */
export function simulate(scenario: RunPlan | string, options: SimulateCodeOptions): Promise<RunResult>;
export function simulate(
  scenario: RunPlan | string,
  options: SimulateOptions | SimulateCodeOptions = {},
): RunResult | Promise<RunResult> {
  refuseUnknownOptions('simulate', options, OPTIONS);
  const request = requestedRun(scenario, options);
  const own = options.clients === undefined ? {} : { ...options.checks, ...options.endChecks };
  checkMayBreak(request.mayBreak, Object.keys(own));
  if (options.clients !== undefined)
    return awaited(simulateCode(codeRunOf(request, options), request, options), request.end);
  // Without `clients`, the user's checks would never run, so the test would always pass.
  for (const name of ['checks', 'endChecks'])
    if (Reflect.get(options, name) !== undefined) throw new TypeError(`${name}: ${NEEDS_CLIENTS}`);
  options.signal?.throwIfAborted();
  const { plan } = request.origin;
  const make = (seed: string) => ({ result: runWithoutCode(plan, seed) });
  const first = make(request.seed);
  const { result } = request.mayTrySeeds ? drive(furtherSeeds(first), make) : first;
  const inputOf = () => (typeof scenario === 'string' ? trialInputOf({ ...result, scenario }) : undefined);
  return finished(
    stamped(options.explain === true ? withExplanation(plan, result, inputOf) : result, request),
    request,
  );
}

/**
 * Runs a plan to its end. The result depends only on the plan, the seed and the version of Zabsim, so `wallMs` is 0.
 * Throws SimulationFailure for a bug of Zabsim, never for one of ZooKeeper.
 */
export function runSimulation(plan: RunPlan, seed: string, options: SimulationOptions = {}): RunResult {
  refuseUnknownOptions('runSimulation', options, OPTIONS_OF_RUN);
  const request = requestedRun(givenPlan(plan), { seed });
  return finished(runWithoutCode(request.origin.plan, request.seed, options), request);
}

function runWithoutCode(plan: RunPlan, seed: string, options: SimulationOptions = {}): RunResult {
  const watch = drawOf(plan)?.watch?.(plan);
  const result = runPlan(plan, seed, {
    ...options,
    sinks: [...(options.sinks ?? []), ...(watch?.sinks ?? [])],
  });
  watch?.onResult(result);
  return result;
}

function codeRunOf(
  { origin: { plan, doubts }, seed, end }: RequestedRun,
  options: SimulateCodeOptions,
): CodeRunOptions {
  const { clients, checks = {}, endChecks = {}, busyLimit = DEFAULT_BUSY_LIMIT, signal, locale } = options;
  checkLocale(locale);
  const onWarning = (message: string): void => {
    doubts.add(message);
    warnOnce(message);
  };
  return {
    plan: withCode(plan, { clients, checks, endChecks, onWarning }),
    seed,
    clients,
    checks,
    endChecks,
    busyLimitMs: toMilliseconds(busyLimit),
    locale,
    beforeEach: options.beforeEach,
    signal,
    abandoned: end.signal,
    onWarning,
    // The message is printed at once, because the test may reach its time limit before it can report the error.
    onBusy: ({ message }) => process.stderr.write(`${message} (seed ${seed})\n`),
  };
}

/** Fails a test that has forgotten to await the run: if it ends first, or if it reads a field of the `Promise`. */
function awaited(run: Promise<RunResult>, end: TestEnd): Promise<RunResult> {
  const running = end.unlessAbandoned(run.finally(end.failWith(() => STILL_RUNNING)));
  for (const field of ['verdict', 'outcome', 'promises', 'expectations', 'fingerprint'])
    void Object.defineProperty(running, field, {
      get() {
        throw new TypeError(FORGOTTEN_AWAIT);
      },
    });
  return running;
}

async function simulateCode(
  run: CodeRunOptions,
  request: RequestedRun,
  options: SimulateCodeOptions,
): Promise<RunResult> {
  const draw = drawOf(run.plan);
  if (draw?.attempt.rerun !== undefined) return rerun(sourceOf(run, draw), draw.attempt.rerun);
  const ended = await (draw?.attempt.property === undefined
    ? runAlone(run, request, options)
    : runInProperty(run, draw, draw.attempt.property, options));
  const { result, recordedPlan: plan, hasUsedDefaultLocale, source } = ended;
  const origin = { ...request.origin, plan, hasCode: true, hasUsedDefaultLocale };
  return finished(stamped(result, request), { ...request, origin }, source);
}

interface RequestedRun extends LoneRun {
  readonly seed: string;
  readonly mayBreak: readonly string[];
  readonly startedMs: number;
  readonly test: RunningTest;
  readonly origin: Omit<RunOrigin, 'result' | 'unread'>;
}

function requestedRun(
  scenario: RunPlan | string,
  { seed, release, config, strict = false, mayBreak = [] }: Omit<SimulateOptions, 'clients'>,
): RequestedRun {
  const isFile = typeof scenario === 'string';
  if (!isFile && config !== undefined)
    throw new ScenarioError(
      'config: a plan has its ensemble already, so give the name or path of a scenario',
    );
  if (release !== undefined) checkRelease(release);
  const loaded = isFile ? namedPlan(scenario, { config, release }) : givenPlan(scenario);
  const plan = withOverrides(loaded, { release });
  refuseToGuess(unknownVersionsOf(plan));
  const ownRelease = isFile ? loaded.ownRelease : loaded.release;
  const refusal = refusalOfCalls(plan);
  if (refusal !== undefined) throw new ScenarioError(refusal);
  const name = isFile ? scenario : plan.name;
  const { ZABSIM_SEED = '' } = process.env;
  const chosen = seed ?? plan.recorded?.seed ?? (ZABSIM_SEED === '' ? undefined : ZABSIM_SEED);
  return {
    seed: String(chosen ?? 1),
    mayTrySeeds: chosen === undefined && drawOf(plan) === undefined,
    isStrict: strict,
    mayBreak: [mayBreak].flat(),
    startedMs: performance.now(),
    test: runningTest(),
    end: endOfTest(),
    origin: { plan, name, isFile, release, ownRelease, hasCode: false, doubts: new Set() },
  };
}

const stamped = (result: RunResult, { origin, startedMs }: RequestedRun): RunResult => ({
  ...result,
  scenario: origin.name,
  build: BUILD_ID,
  wallMs: Math.round((performance.now() - startedMs) * 10) / 10,
});

/** Judges a run, and sees to it that a red one fails its test. */
function finished(raw: RunResult, request: RequestedRun, source?: EndedRun['source']): RunResult {
  const { plan, doubts } = request.origin;
  const { isStrict } = request;
  const draw = drawOf(plan);
  const attempt = draw?.attempt;
  if (attempt?.rerun !== undefined) return raw;
  const property = attempt?.property;
  const hasDoubts = doubts.size > 0 || raw.waiting?.some(({ suspicion }) => suspicion !== undefined);
  const result = { ...judged(raw, { isOneOfMany: draw !== undefined, isStrict, hasDoubts }) };
  if (draw !== undefined && property === undefined) addToSample(draw, raw, request.end);
  const unread = new UnreadFailures(result, plan, request.mayBreak);
  // The origin is not enumerable, so that the result equals one that was printed as JSON and read again.
  const origin = { value: { ...request.origin, result, unread } };
  Object.defineProperty(result, ORIGIN, origin);
  if (attempt !== undefined && property !== undefined) {
    property.series.add(raw, source);
    property.isStrict ||= isStrict;
    // If the property fails without a matcher, the plugin builds the failure report from this result.
    attempt.result = result;
    if (!unread.isEmpty) attempt.red?.push(result);
  } else if (!unread.isEmpty) {
    unread.onRead = request.end.failWith(unreadText(result, request.test));
    return Object.defineProperty(unread.watched(result), ORIGIN, origin);
  }
  return result;
}

function checkRelease(name: string): void {
  const release = releaseNamed(name);
  if ('unknown' in release) throw new ScenarioError(`release: expected ${expectedRelease(release.unknown)}`);
}
