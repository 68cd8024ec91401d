import { withExplanation } from '../../scenarios/explain/experiments/explain.ts';
import { releaseNamed } from '../../protocol/release/release.ts';
import { expectedRelease } from '../../scenarios/format/release.ts';
import { refusalOfCalls } from '../../sim/plan/fault-plan.ts';
import type { RunPlan } from '../../sim/plan/plan.ts';
import type { RunResult } from '../../sim/trace/result.ts';
import { runSimulation } from '../../sim/run/simulation.ts';
import { BUILD_ID } from '../../scenarios/io/build-id.ts';
import { type ControlSource, Series } from '../../scenarios/series/series.ts';
import { Work } from '../../scenarios/series/work.ts';
import { type CodeRunOptions, type CodeRunResult, runCode } from '../../sim/user-code/code-run.ts';
import { withCode } from '../../sim/user-code/code-plan.ts';
import { type Time, toMilliseconds } from '../../sim/user-code/time.ts';
import type { ClientFunction } from '../../sim/user-code/client-function.ts';
import type { EndChecks } from '../../sim/user-code/end-checks.ts';
import type { OwnChecks } from '../../sim/user-code/reports.ts';
import { checkLocale } from '../../sim/user-code/runtime/run-locale.ts';
import { judged } from '../../scenarios/series/green.ts';
import { untestedIn } from '../../sim/trace/outcome.ts';
import { untestedLines } from '../text/outcome-text.ts';
import { makeCodeControl } from './code-controls.ts';
import { givenPlan, planAt, ScenarioError } from './plans.ts';
import { runWithSlowLoops } from './slow-loops.ts';
import {
  checkMayBreak,
  checkOptions,
  warnOfReplacedChecks,
  warnOfSubjects,
  warnOnce,
  warnOrThrow,
} from './warnings.ts';
import { drawOf } from './matchers/property.ts';
import { watchFailure } from './matchers/unread-failures.ts';

export interface SimulateOptions {
  /**
   * A string or a number. The default is the seed in the failure file, if you run one, or else `ZABSIM_SEED`, or else
   * 1.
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
  /** With `true`, extra runs test the causes of outages and try remedies. It cannot be combined with `clients`. */
  readonly explain?: boolean;
  /**
   * With `true`, the run also fails if a check, an expectation or a named promise was not tested, or if clients
   * suffered harm that the scenario does not expect. Otherwise these are warnings. In a property, one run that tests a
   * check is enough. With `true`, an unknown option throws.
   */
  readonly strict?: boolean | undefined;
  /**
   * With `true`, the run is `strict`, and also fails where the test does not state its intent with `reentrant`,
   * `mayCatch`, `mayBreak`, `group` or `needsNoRival`.
   */
  readonly explicit?: boolean | undefined;
  /**
   * In a property: the name of a promise or check that the test expects to fail and judges itself, or a list of names.
   */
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
   * `false` skips the control runs and the sabotages, which show whether your test can fail. Use it if the test counts
   * what its code does across all runs.
   */
  readonly controls?: boolean;
  /**
   * With `true`, a property fails if it notices no sabotage, or if later runs do less than the first. Otherwise these
   * are warnings, also with `strict` or `explicit`.
   */
  readonly mustBeAbleToFail?: boolean | undefined;
  /** The locale that the code sees during the run, such as `de-DE`. The default is `en-US` on every machine. */
  readonly locale?: string | undefined;
}

const OPTIONS: readonly (keyof SimulateOptions | keyof SimulateCodeOptions)[] = [
  ...(['seed', 'release', 'config', 'signal', 'explain', 'strict', 'explicit', 'mayBreak'] as const),
  ...(['clients', 'checks', 'endChecks', 'busyLimit', 'controls', 'mustBeAbleToFail', 'locale'] as const),
];

const NEEDS_CLIENTS = 'expected `clients` too; write `clients: {}` for a run without code';

const DEFAULT_BUSY_LIMIT = '3s';

/**
 * Runs a plan, a scenario file, or a scenario of the library by its name. The result is the object that
 * `zabsim run --json` prints. A broken promise is part of the result and not an exception.
 */
export function simulate(scenario: RunPlan | string, options?: SimulateOptions): RunResult;
/** Runs a scenario with your own code as clients. That code is asynchronous, so the result is a `Promise`. */
export function simulate(scenario: RunPlan | string, options: SimulateCodeOptions): Promise<RunResult>;
export function simulate(
  scenario: RunPlan | string,
  given: SimulateOptions | SimulateCodeOptions = {},
): RunResult | Promise<RunResult> {
  const options = given.explicit === true ? { ...given, strict: true } : given;
  checkOptions('simulate', options, OPTIONS, options.strict);
  const { plan, seed, origin } = requestedRun(scenario, options);
  const refusal = refusalOfCalls(plan);
  if (refusal !== undefined) throw new ScenarioError(refusal);
  const own = options.clients === undefined ? {} : { ...options.checks, ...options.endChecks };
  checkMayBreak(origin.mayBreak, Object.keys(own), options.strict);
  const startedMs = performance.now();
  if (options.clients === undefined) {
    // Without `clients`, the user's checks would never run, so the test would always pass.
    if ('endChecks' in options && options.endChecks !== undefined)
      throw new TypeError(`endChecks: ${NEEDS_CLIENTS}`);
    if ('checks' in options && options.checks !== undefined)
      warnOrThrow(`checks: ${NEEDS_CLIENTS}`, options.strict);
    options.signal?.throwIfAborted();
    const watch = drawOf(plan)?.watch?.(plan);
    const result = runSimulation(plan, seed, { sinks: watch?.sinks ?? [] });
    watch?.onResult(result);
    return finished(options.explain === true ? withExplanation(plan, result) : result, startedMs, origin);
  }
  const { clients, checks = {}, endChecks = {}, busyLimit = DEFAULT_BUSY_LIMIT, signal, locale } = options;
  checkLocale(locale);
  const run: CodeRunOptions = {
    plan: withCode(plan, { clients, checks, endChecks, onWarning: warnOnce }),
    seed,
    clients,
    checks,
    endChecks,
    busyLimitMs: toMilliseconds(busyLimit),
    locale,
    isExplicit: origin.isExplicit,
    signal,
    onWarning: warnOnce,
    // The message is printed at once, because the test may reach its time limit before it can report the error.
    onBusy: ({ message }) => process.stderr.write(`${message} (seed ${seed})\n`),
  };
  const running = runInProperty(run, options).then(({ result, recordedPlan, hasUsedDefaultLocale, source }) =>
    finished(
      result,
      startedMs,
      { ...origin, plan: recordedPlan, hasCode: true, hasUsedDefaultLocale },
      source,
    ),
  );
  // Reading a field of the result from the `Promise` throws. Otherwise `verdict` would be undefined after a forgotten
  // `await`, and a test that it is not `broken` would pass.
  for (const field of ['verdict', 'outcome', 'promises', 'expectations', 'fingerprint'])
    void Object.defineProperty(running, field, {
      get() {
        throw new TypeError(FORGOTTEN_AWAIT);
      },
    });
  return running;
}

type EndedRun = CodeRunResult & { readonly source?: ControlSource<CodeRunOptions> };

/** Runs the user's clients. If a property has generated the plan, records the run for its later control runs. */
async function runInProperty(
  run: CodeRunOptions,
  { controls = true, strict = false, mustBeAbleToFail = false }: SimulateCodeOptions,
): Promise<EndedRun> {
  const draw = drawOf(run.plan);
  const property = draw?.attempt.property;
  if (draw === undefined || property === undefined)
    return controls ? runControlled(run, strict) : runAlone(run);
  property.series.isStrict ||= strict;
  property.isExplicit ||= run.isExplicit === true;
  property.testOfTest.mustBeAbleToFail ||= mustBeAbleToFail;
  property.running++;
  const drawn = draw.plan.timeline.slice(draw.ownFaults);
  const work = new Work(run.plan);
  const running = controls
    ? runWithSlowLoops({ ...run, sinks: [work] }, drawn.length > 0, runWatched)
    : runWatched(run);
  const ended = await running.finally(() => property.running--);
  for (const name of checkNamesOf(run)) property.ownChecks.add(name);
  if (!controls) return ended;
  const timeline = run.plan.timeline.filter((entry) => !drawn.includes(entry));
  const control = { ...run, slowsLoopsFromMs: 0 };
  const source = { run: control, plain: { ...control, plan: { ...run.plan, timeline } } };
  property.testOfTest.add(source, work);
  return { ...ended, source };
}

const checkNamesOf = ({ checks, endChecks }: CodeRunOptions): readonly string[] =>
  Object.keys({ ...checks, ...endChecks });

/** Runs the clients outside of a property, and warns at once if a user's check replaces one of Zabsim's. */
async function runAlone(run: CodeRunOptions): Promise<CodeRunResult> {
  const ended = await runWatched(run);
  warnOfReplacedChecks(checkNamesOf(run), run.isExplicit);
  return ended;
}

async function runControlled(run: CodeRunOptions, isStrict: boolean): Promise<EndedRun> {
  const ended = await runAlone(run);
  const series = new Series<CodeRunOptions>(isStrict);
  return { ...ended, result: await series.complete(ended.result, run, makeCodeControl) };
}

async function runWatched(run: CodeRunOptions): Promise<CodeRunResult> {
  const watch = drawOf(run.plan)?.watch?.(run.plan);
  const ended = await runCode({ ...run, sinks: [...(run.sinks ?? []), ...(watch?.sinks ?? [])] });
  watch?.onResult(ended.result);
  return ended;
}

export const FORGOTTEN_AWAIT =
  'an `await` is missing: with `clients`, the result is a Promise. Write `await simulate(…)`';

interface RequestedRun {
  readonly plan: RunPlan;
  readonly seed: string;
  readonly origin: RunOrigin;
}

function requestedRun(
  scenario: RunPlan | string,
  { seed, release, config, strict = false, explicit, mayBreak = [] }: Omit<SimulateOptions, 'clients'>,
): RequestedRun {
  const isFile = typeof scenario === 'string';
  if (!isFile && config !== undefined)
    throw new ScenarioError(
      'config: a plan has its ensemble already, so give the name or path of a scenario',
    );
  const loaded = isFile ? planAt(scenario, config) : givenPlan(scenario);
  if (release !== undefined) checkRelease(release);
  const plan = release === undefined ? loaded : { ...loaded, release };
  const name = isFile ? scenario : plan.name;
  return {
    plan,
    seed: String(seed ?? defaultSeed(plan)),
    origin: {
      plan,
      name,
      isFile,
      release,
      ownRelease: loaded.release,
      hasCode: false,
      isStrict: strict,
      isExplicit: explicit === true,
      mayBreak: [mayBreak].flat(),
    },
  };
}

function judgedAlone(lenient: RunResult, { name, isStrict }: RunOrigin): RunResult {
  const result = judged(lenient, { isStrict });
  if (result.verdict !== 'kept') return result;
  for (const line of untestedLines(untestedIn(result.outcomes))) warnOnce(`${name}: ${line}`);
  warnOfSubjects(result.outcomes);
  return result;
}

function finished(
  lenient: RunResult,
  startedMs: number,
  origin: RunOrigin,
  source?: EndedRun['source'],
): RunResult {
  const attempt = drawOf(origin.plan)?.attempt;
  const property = attempt?.property;
  const result = property?.series.add(lenient, source, origin.isStrict) ?? judgedAlone(lenient, origin);
  const wallMs = Math.round((performance.now() - startedMs) * 10) / 10;
  // The origin is not enumerable, so that the result equals one that was printed as JSON and read again.
  const whole = Object.defineProperty({ ...result, scenario: origin.name, build: BUILD_ID, wallMs }, ORIGIN, {
    value: origin,
  });
  // If the property fails without a matcher, the plugin builds the failure report from this result.
  if (attempt?.others !== undefined) attempt.result = whole;
  if (attempt?.property !== undefined) watchFailure(attempt, whole, origin);
  return whole;
}

function checkRelease(name: string): void {
  const release = releaseNamed(name);
  if ('unknown' in release) throw new ScenarioError(`release: expected ${expectedRelease(release.unknown)}`);
}

function defaultSeed({ recorded }: RunPlan): string {
  const { ZABSIM_SEED = '' } = process.env;
  return recorded?.seed ?? (ZABSIM_SEED === '' ? '1' : ZABSIM_SEED);
}

/** Where a result comes from. The matchers need the origin to say how to repeat the run. */
export interface RunOrigin {
  readonly plan: RunPlan;
  /** The name or path of the scenario. */
  readonly name: string;
  /** Whether the run had user code as clients. The plan then contains the actions of that code. */
  readonly hasCode: boolean;
  readonly hasUsedDefaultLocale?: boolean;
  readonly isStrict: boolean;
  readonly isExplicit: boolean;
  readonly mayBreak: readonly string[];
  /** Whether the plan was read from a file or from the library. */
  readonly isFile: boolean;
  /** The option `release` of `simulate`. `ownRelease` is the release that the scenario itself names. */
  readonly release: string | undefined;
  readonly ownRelease: string | undefined;
}

/** The symbol is global, so that several loaded copies of the package share it. */
const ORIGIN = Symbol.for('zabsim/run-origin');

/** Undefined if the result was not made by `simulate`. */
export const originOf = (result: RunResult & { readonly [ORIGIN]?: RunOrigin }): RunOrigin | undefined =>
  result[ORIGIN];
