/**
 * Runs the user's clients, in a property or alone, and prepares the further runs that show whether the test can fail.
 */
import { driveAsync } from '../../scenarios/io/drive-search.ts';
import { furtherSeeds } from '../../scenarios/series/further-seeds.ts';
import { type ControlSource, Series } from '../../scenarios/series/series.ts';
import { Work } from '../../scenarios/series/work.ts';
import type { RunResult } from '../../sim/model/trace/result.ts';
import { type CodeRunOptions, type CodeRunResult, runCode } from '../../sim/user-code/code-run.ts';
import { makeCodeControl, runAgain } from './code-controls.ts';
import { type Draw, drawOf, type PropertyRun, type PropertyTotals } from './matchers/property.ts';
import { runWithSlowLoops } from './slow-loops.ts';
import type { TestEnd } from './runners/test-end.ts';
import { applyVerdict, TestOfTest } from './test-of-test.ts';

/** The options of `simulate` that decide the further runs. */
interface Settings {
  readonly controls?: boolean | undefined;
  readonly testsProgress?: boolean | undefined;
}

export interface LoneRun {
  /** Nobody has chosen the seed, so other seeds may test what it leaves untested. */
  readonly mayTrySeeds: boolean;
  readonly isStrict: boolean;
  readonly end: TestEnd;
}

export type EndedRun = CodeRunResult & { readonly source?: ControlSource<CodeRunOptions> };

/** A run of a property, and the same run without its drawn faults, as the control runs and sabotages make them. */
export function sourceOf(given: CodeRunOptions, { plan, ownFaults }: Draw): ControlSource<CodeRunOptions> {
  const drawn = plan.timeline.slice(ownFaults);
  const timeline = given.plan.timeline.filter((entry) => !drawn.includes(entry));
  const run = { ...given, slowsLoopsFromMs: 0 };
  return { run, plain: { ...run, plan: { ...run.plan, timeline } } };
}

/** Makes a run for a property that Zabsim calls again to see whether it can fail. That run counts for nothing else. */
export async function rerun(
  source: ControlSource<CodeRunOptions>,
  { change, outcomes }: NonNullable<PropertyRun['rerun']>,
): Promise<RunResult> {
  const result = await runAgain(change(source));
  if (result === undefined) throw new Error('the code cannot run with this sabotage');
  outcomes.push(...result.outcomes);
  return result;
}

/** Runs the user's clients in a property, and records the run for its later control runs and sabotages. */
export async function runInProperty(
  run: CodeRunOptions,
  draw: Draw,
  property: PropertyTotals,
  { controls = true, testsProgress = false }: Settings,
): Promise<EndedRun> {
  const { repeat } = draw.attempt;
  property.testOfTest.testsProgress ||= testsProgress;
  property.running++;
  const work = new Work(run.plan);
  const hasAddedFaults = draw.plan.timeline.length > (draw.ownFaults ?? 0);
  const running = controls
    ? runWithSlowLoops({ ...run, sinks: [work] }, hasAddedFaults, runWatched)
    : runWatched(run);
  const ended = await running.finally(() => property.running--);
  if (!controls || repeat === undefined) return ended;
  const source = sourceOf(run, draw);
  // A replayed failure comes first and has faults, so it can't show what the code does in an undisturbed run.
  if (draw.recorded === undefined) property.testOfTest.add(source, work, repeat);
  return { ...ended, source };
}

/**
 * Runs the user's clients outside of a property. What one run leaves untested, a control run or another seed may test.
 */
export async function runAlone(run: CodeRunOptions, request: LoneRun, options: Settings): Promise<EndedRun> {
  if (options.controls === false) return runWatched(run);
  const make = async (seed: string) => {
    const work = new Work(run.plan);
    const ended = await runWatched({ ...run, seed, sinks: [work] });
    const result = await new Series<CodeRunOptions>().complete(
      ended.result,
      { ...run, seed },
      makeCodeControl,
    );
    return { ...ended, result, work };
  };
  const first = await make(run.seed);
  const tried = request.mayTrySeeds ? await driveAsync(furtherSeeds(first), make) : undefined;
  const ended = tried?.found ?? first;
  if (ended.result.outcome === 'held')
    sabotageLater({ ...run, seed: ended.result.seed }, ended, request, options);
  return ended;
}

/**
 * Sees whether a lone run with checks of the user can fail. That waits for the end of the test, because the sabotaged
 * code may change variables on which the test still asserts. Of a test's runs with the same checks, the last is enough.
 */
function sabotageLater(
  run: CodeRunOptions,
  { result, work }: { readonly result: RunResult; readonly work: Work },
  { end, isStrict }: LoneRun,
  { testsProgress = false }: Settings,
): void {
  const checks = Object.entries({ ...run.checks, ...run.endChecks });
  if (checks.length === 0) return;
  const test = new TestOfTest();
  const source = { run, plain: run };
  test.testsProgress = testsProgress;
  test.add(source, work, async (change) => (await runAgain(change(source)))?.outcomes ?? []);
  end.defer(checks.join(), async () =>
    applyVerdict(await test.judge({ parts: result.outcomes, controls: new Map() }), isStrict),
  );
}

async function runWatched(run: CodeRunOptions): Promise<CodeRunResult> {
  const watch = drawOf(run.plan)?.watch?.(run.plan);
  const ended = await runCode({ ...run, sinks: [...(run.sinks ?? []), ...(watch?.sinks ?? [])] });
  watch?.onResult(ended.result);
  return ended;
}
