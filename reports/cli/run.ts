import { judged } from '../../scenarios/series/green.ts';
import { removableDefectsOf } from '../../scenarios/history/plan-defects.ts';
import { budgetFor } from '../../scenarios/series/experiment.ts';
import { isPromise } from '../../sim/judge/checkers/promise-names.ts';
import { toMs, type Micros, micros } from '../../sim/kernel/time.ts';
import { isHandWritten, type RunPlan } from '../../sim/model/plan/plan.ts';
import { ZnodeHistory } from '../../sim/explain/code/znode-history.ts';
import { historyOfPath } from '../../sim/explain/code/history-steps.ts';
import { runSeries, type SeriesEnd } from '../../scenarios/series/run-series.ts';
import { furtherSeeds } from '../../scenarios/series/further-seeds.ts';
import { isBroken, type RunResult } from '../../sim/model/trace/result.ts';
import { parseTraceFilter } from '../formats/trace/trace-filter.ts';
import { printable } from '../text/layout/display-width.ts';
import { runSeedNote, scenarioSeedNote } from '../text/campaign/fuzz-messages.ts';
import { campaignRunIn, repeatCommand } from '../text/run/reproduce.ts';
import { MAX_REPORTS, scenariosReporter, textReporter, type Write } from '../text/run/reporter.ts';
import type { RunRecord, UnfinishedRun } from '../text/run/run-record.ts';
import { hasEveryRun, interruptedAfter, runsIn, type RunsResult } from '../text/run/runs-result.ts';
import { defined } from '../../protocol/assert.ts';
import { counted, duration, grouped, sum } from '../../sim/kernel/numbers.ts';
import { TimelineRecorder } from '../text/timeline/timeline-recorder.ts';
import { CannotWrite } from '../../scenarios/io/whole-file.ts';
import { writeScenario } from '../../scenarios/format/scenario.ts';
import { DefectFinder } from '../../scenarios/history/runs/defect-finder.ts';
import { driveAsync } from '../../scenarios/io/drive-search.ts';
import { explainHarm, type RunRequest, runToEnd } from '../../scenarios/io/run-to-end.ts';
import type { Seeds } from '../../scenarios/io/seeds.ts';
import type { RunsAhead } from '../../scenarios/fuzz/kinds/runs-ahead.ts';
import type { PlanSource } from '../../scenarios/load/sources.ts';
import { despiteErrors, saveScenario } from './created-files.ts';
import type { CommandLineDeps } from './deps.ts';
import { type ExitStatus, STATUS_AFTER } from './exit-status.ts';
import { loadSources, scenariosIn } from './load.ts';
import { DEFAULT_LIMITS } from './option-values.ts';
import { openOutputs, type Outputs, type TextReporter } from './outputs.ts';
import { showProgress, type Progress } from './progress.ts';
import { givenSeed, isSeedDrawn, seedsFor } from './seeds.ts';
import { openTraces, type Traces } from './traces.ts';
import { unlessStopped } from '../../sim/io/stopping.ts';
import { withTrialsOf } from './trials.ts';
import { WorstRuns } from '../text/seeds/worst-runs.ts';
import { checkOptions, openReports, type RunOptions } from './run-options.ts';

/** `zabsim run`: every scenario with every seed. */
export async function runScenarios(
  deps: CommandLineDeps,
  names: readonly string[],
  options: RunOptions,
): Promise<ExitStatus> {
  checkOptions(names, options);
  const scenarios = scenariosIn(deps, names);
  const sources = await loadSources(deps, scenarios, { ...options, variants: 'all' });
  const compare = await comparisonOf(deps, sources, scenarios.length, options);
  return compare?.() ?? runSources(deps, sources, options);
}

/** Returns a function that compares the variants of so many `scenarios`, or undefined if they run one by one. */
export async function comparisonOf(
  deps: CommandLineDeps,
  sources: readonly PlanSource[],
  scenarios: number,
  options: RunOptions,
): Promise<(() => Promise<ExitStatus>) | undefined> {
  if (sources.length <= Math.max(1, scenarios)) return undefined;
  const { compareVariants, subjectsOf } = await import('./compare.ts');
  // ZABSIM_SEED asks for single runs, as --seed does.
  const isOfOneSeed = options.seeds === undefined && givenSeed(options, deps) !== undefined;
  const subjects = isOfOneSeed ? undefined : subjectsOf(sources, options);
  if (subjects === undefined) return undefined;
  return () =>
    compareVariants(deps, subjects, openReports(options, true), { ...options, command: 'zabsim run' });
}

const TIMELINE_OF_SEEDS =
  'note: --timeline needs a single run, so use --seed N. With --seeds, --verbose shows the timelines of failed runs.\n';

/** Callbacks for `zabsim replay`, which compares its run with the recorded one, and for `--watch`. */
interface RunHooks {
  /** Called after the last seed of each scenario. */
  readonly onEnd?: (source: PlanSource, end: SeriesEnd) => void;
  /** Gets each run that has ended, and may add to it. */
  readonly beforeReport?: (run: RunRecord) => Promise<RunRecord>;
  readonly afterReport?: (run: RunRecord) => void;
}

export async function runSources(
  deps: CommandLineDeps,
  sources: readonly PlanSource[],
  options: RunOptions,
  hooks: RunHooks = {},
): Promise<ExitStatus> {
  const seedsOf = seedsFor(sources, options, deps);
  if (options.seeds === undefined)
    deps.stderr.write(campaignSeedNotes(sources, givenSeed(options, deps), options));
  if (options.timeline === true && (options.seeds?.count ?? 1) > 1) deps.stderr.write(TIMELINE_OF_SEEDS);
  const reports = openReports(options);
  for (const source of sources)
    if (options.save !== undefined) savePlan(deps, source, seedsOf(source).at(0), options.save);
  const progress = showProgress(deps);
  const write: Write = (text) => {
    progress.clear();
    deps.stdout.write(text);
  };
  if (options.traceOnly !== undefined)
    for (const source of sources)
      parseTraceFilter(options.traceOnly, source.planOf(seedsOf(source).at(0)).plan);
  const traces = openTraces(deps, options, reports, write);
  const isOverview = sum(sources, (source) => seedsOf(source).count) > 1;
  const outputs = openOutputs(
    deps,
    { ...options, isOverview, scenarios: sources.length },
    reports,
    write,
    reporterFor(sources, options),
  );
  const { path, causes, bail = false, strict = false } = options;
  const workers = await openWorkers(options, traces);
  let result: RunsResult | undefined;
  try {
    for (const source of sources) {
      // A trace is that of one run, and a seed of `--swarm` draws another scenario.
      const triesFurtherSeeds = isSeedDrawn(source, options, deps) && !traces.areWanted && !options.swarm;
      const ended = await runSeeds(
        { deps, outputs, progress, traces, ...hooks, path, causes, bail, strict, workers, triesFurtherSeeds },
        source,
        seedsOf(source),
      );
      hooks.onEnd?.(source, ended);
      if (ended === 'interrupted' || (ended === 'failed' && bail)) break;
    }
  } catch (error) {
    // Discard all report files, because they would look complete although runs are missing.
    if (error instanceof CannotWrite) for (const { file } of reports) file.discard();
    throw error;
  } finally {
    await workers?.close();
    progress.clear();
    despiteErrors([() => (result = outputs.end()), () => traces.end()]);
  }
  return statusAfter(deps, defined(result, 'the result'), options.json);
}

/** An interrupt gets a line on standard error unless a report that was cut short has mentioned it. */
function statusAfter({ stdout, stderr }: CommandLineDeps, result: RunsResult, isJson = false): ExitStatus {
  // A reader such as `head` ends the command by closing the pipe, which needs no mention.
  const isUntold = (isJson || hasEveryRun(result)) && stdout.isClosed?.() !== true;
  if (result.end === 'interrupted' && isUntold) stderr.write(`${interruptedAfter(runsIn(result))}\n`);
  return STATUS_AFTER[result.end];
}

/** A report prints a seed such as `17/25` for a run of a campaign. Here it gives another run, which may well pass. */
function campaignSeedNotes(
  sources: readonly PlanSource[],
  seed = '',
  { swarm, release }: RunOptions,
): string {
  if (swarm === true) return runSeedNote(seed, { release }) ?? '';
  const run = campaignRunIn(seed);
  if (run === undefined) return '';
  // A file that Zabsim has generated holds the whole run, so it needs no campaign.
  const written = sources.filter((one) => one.recorded === undefined && isHandWritten(one.planOf(seed).plan));
  return written.map(({ scenario }) => scenarioSeedNote(scenario, run)).join('');
}

/** Opens the workers of `--jobs`, unless a trace or `--path` needs each run's events, which workers do not return. */
async function openWorkers(
  { jobs = 1, path, java }: RunOptions,
  traces: Traces,
): Promise<RunsAhead | undefined> {
  if (jobs === 1 || traces.areWanted || path !== undefined) return undefined;
  const { RunsAhead } = await import('../../scenarios/fuzz/kinds/runs-ahead.ts');
  return new RunsAhead(jobs, { timeoutMs: Infinity, heapMb: DEFAULT_LIMITS.runMemory }, java?.forWorkers);
}

/** Of several scenarios, only those that fail get a whole report, unless an option asks for details. */
function reporterFor(sources: readonly PlanSource[], { verbose, timeline, path }: RunOptions): TextReporter {
  if (sources.length === 1) return textReporter;
  const isBrief = verbose !== true && timeline !== true && path === undefined;
  const hasVariants = sources.some(({ variant }) => variant !== undefined && variant.choices.length > 0);
  return (write, style) => scenariosReporter(write, style, isBrief, hasVariants);
}

/** Writes a plan from `--swarm` or a token as a scenario file. With the same seed the file gives the same run. */
function savePlan(deps: CommandLineDeps, source: PlanSource, seed: string, path: string): void {
  const { recorded } = source;
  const kind = recorded === undefined ? 'random' : 'failed';
  const header = `A ${kind} run. The same run: ${repeatCommand('run', { scenario: path, seed })}`;
  // Keep `recorded` only if it names a broken promise. A file cannot record that a test failed its own assertion.
  const plan = {
    ...source.planOf(seed).plan,
    recorded: recorded?.promise === undefined ? undefined : recorded,
  };
  saveScenario(path, writeScenario(plan, header));
  deps.stderr.write(`saved as ${printable(path)}\n`);
}

/** All runs of one command share this context. */
export interface RunContext extends RunHooks {
  readonly deps: CommandLineDeps;
  readonly outputs: Outputs;
  readonly progress: Progress;
  readonly traces: Traces;
  readonly path: string | undefined;
  readonly causes?: boolean | undefined;
  readonly bail?: boolean;
  readonly strict?: boolean;
  readonly workers?: RunsAhead | undefined;
  readonly triesFurtherSeeds?: boolean;
}

function runSeeds(context: RunContext, source: PlanSource, seeds: Seeds): Promise<SeriesEnd> {
  const { outputs, progress, strict = false } = context;
  const { scenario } = source;
  const runSeed = seedRunner(context, source, seeds);
  const examine = examiner(context, seeds);
  const worst = seeds.count > 1 ? new WorstRuns() : undefined;
  outputs.beginScenario(scenario, seeds.text, seeds.count, strict);
  return runSeries<RunRecord>({
    count: seeds.count,
    isStrict: strict,
    hasDoubts: source.hasWarnings,
    bails: context.bail,
    hasSummary: seeds.count > 1,
    signal: context.deps.interruptSignal(),
    async make(index) {
      const first = await runSeed(index);
      if (!('result' in first)) {
        outputs.onInterrupted(first);
        return undefined;
      }
      const run = context.triesFurtherSeeds === true ? await bestOfSeeds(context, first) : first;
      const record = { ...run, inputs: source.inputs };
      const compared = (await context.beforeReport?.(record)) ?? record;
      return { ...compared, result: await examine(compared) };
    },
    simulated: ({ plan, result }) => ({ scenario, plan, seed: result.seed }),
    onRun(record) {
      outputs.onRun(record);
      worst?.add(record);
      context.afterReport?.(record);
    },
    async afterRuns() {
      for (const record of worst?.records ?? []) {
        const result =
          context.causes === false
            ? await explainHarm(record, 'harm', context.deps.interruptSignal())
            : await withTrialsOf(context, record);
        outputs.onExplained({ ...record, result });
      }
    },
    onEnd(verdict) {
      progress.clear();
      outputs.endScenario(verdict);
    },
  });
}

/** Tries further seeds if the run has left something untested, and says which one the report shows. */
async function bestOfSeeds(context: RunContext, first: RunRecord): Promise<RunRecord> {
  const { scenario, seed: drawn } = first.result;
  const tried = await driveAsync(furtherSeeds(first), async (seed) => {
    const run = await runOnce(context, { scenario, seed, plan: first.plan }, () => `trying the seed ${seed}`);
    return 'result' in run ? run : undefined;
  });
  const best = tried?.found ?? first;
  if (best.result.outcome === first.result.outcome) return best;
  context.progress.clear();
  const shown = `the report shows ${best.result.seed}`;
  context.deps.stderr.write(
    `note: the seed ${drawn} has not tested everything, so others were tried; ${shown}\n`,
  );
  return best;
}

/** Returns a function that makes the run with a given index, or takes its result from a worker if it passed there. */
function seedRunner(
  context: RunContext,
  source: PlanSource,
  seeds: Seeds,
): (index: number) => Promise<RunRecord | UnfinishedRun> {
  const { deps, progress, workers } = context;
  const { scenario } = source;
  const runAt = (index: number) => ({ seed: seeds.at(index), ...source.planOf(seeds.at(index)) });
  const passedRun = seeds.count > 1 ? workers?.begin(seeds.count, runAt, deps.interruptSignal()) : undefined;
  return async (index) => {
    const { seed, plan, drawn } = runAt(index);
    const position = (at: Micros): string =>
      seeds.count === 1 ? reachedText(at, plan) : `${grouped(index + 1)} of ${counted(seeds.count, 'seed')}`;
    const passed = await passedRun?.(index);
    // The report of a failure or of an error needs more than a result.
    if (passed === undefined || judged(passed, { isOneOfMany: true }).verdict !== 'kept')
      return { ...(await runOnce(context, { scenario, seed, plan }, position)), ...(drawn && { drawn }) };
    progress.update(() => `${scenario}  ${position(micros(0))}`);
    // The timeline can stay empty, because a report of many seeds never shows the timeline of a passed run.
    const timeline = new TimelineRecorder(plan).timeline();
    return { plan, result: { ...passed, scenario }, timeline, ...(drawn && { drawn }) };
  };
}

/**
 * Returns a function that completes a result by making further runs. They find the responsible known defects, the
 * causes of outages and other harm, and whether the run repeats in a new JVM.
 */
function examiner(context: RunContext, seeds: Seeds): (run: RunRecord) => Promise<RunResult> {
  const defects = new DefectFinder(MAX_REPORTS, context.deps.interruptSignal());
  // Of many seeds, only the worst runs are explained, at the end.
  const testsCauses = seeds.count === 1 && context.causes !== false;
  let hadFailure = false;
  let hadCalls = false;
  let harmful = 0;
  return async (given) => {
    const run =
      harmful < MAX_REPORTS && !testsCauses
        ? { ...given, result: await explainHarm(given, 'harm', context.deps.interruptSignal()) }
        : given;
    if (run.result !== given.result) harmful++;
    const { scenario, seed, promises, verdict, uncontrolled, events } = run.result;
    const budget = budgetFor(events, promises.some(isBroken));
    const onRerun = (reruns: number): void =>
      context.progress.update(
        () => `${scenario}  seed ${seed} broke a promise; runs without known defects: ${grouped(reruns)}`,
      );
    if (testsCauses && promises.some((one) => isBroken(one) && isPromise(one.name)))
      context.outputs.onVerdict(run);
    const explained =
      context.causes === false
        ? withoutSearch(run, '--no-causes turns the search off')
        : ((await defects.explain({ scenario, seed, plan: run.plan, promises, budget }, onRerun)) ??
          withoutSearch(run, 'the search was interrupted'));
    const tested = testsCauses ? await withTrialsOf(context, run, { budget }) : run.result;
    // A new JVM takes seconds, so repeat only the first failure and the first run with nondeterministic Java calls.
    const hasFailed = verdict !== 'kept';
    const hasCalls = uncontrolled !== undefined;
    const repeated =
      (hasFailed && !hadFailure) || (hasCalls && !hadCalls) ? unlessStopped(() => inNewJvm(run)) : {};
    hadFailure ||= hasFailed;
    hadCalls ||= hasCalls;
    return { ...tested, ...repeated, promises: explained };
  };
}

/** Says of each broken promise why no known defect is named, if the release has defects. */
const withoutSearch = ({ plan, result }: RunRecord, unexplained: string): RunResult['promises'] =>
  result.promises.map((one) =>
    isBroken(one) && isPromise(one.name) && removableDefectsOf(plan).length > 0
      ? { ...one, unexplained }
      : one,
  );

function inNewJvm({ plan, result }: RunRecord): Pick<RunResult, 'javaClients'> {
  if (plan.java === undefined || result.javaClients === undefined) return {};
  return { javaClients: { ...result.javaClients, repeatable: plan.java.isRepeatable(plan, result) } };
}

/** Makes one run with its traces and timeline. `position` returns the progress text for a virtual time. */
export async function runOnce(
  { deps, traces, progress, path }: RunContext,
  run: RunRequest,
  position: (at: Micros) => string,
): Promise<RunRecord | UnfinishedRun> {
  const recorder = new TimelineRecorder(run.plan);
  const trace = traces.begin(run);
  const history = new ZnodeHistory(run.plan);
  const sinks = path === undefined ? [recorder] : [recorder, history];
  const startedMs = deps.nowMs();
  try {
    const options = trace === undefined ? { sinks } : { sinks: [...sinks, trace], messages: trace };
    const onSlice = (): void => progress.update(() => `${run.scenario}  ${position(recorder.endedAt)}`);
    const result = await runToEnd({ ...run, options, onSlice }, deps.interruptSignal());
    const timeline = recorder.timeline();
    if (result === undefined) return { ...run, timeline };
    const wallMs = Math.round((deps.nowMs() - startedMs) * 10) / 10;
    return {
      plan: run.plan,
      result: { ...result, scenario: run.scenario, wallMs },
      timeline,
      ...(path !== undefined && { znode: { path, steps: historyOfPath(history, path) } }),
    };
  } finally {
    trace?.finish();
  }
}

function reachedText(at: Micros, { durationMs }: RunPlan): string {
  return `${duration(Math.min(toMs(at), durationMs))} of ${duration(durationMs)}  (Ctrl-C: stop and report)`;
}
