/** One check of the jar `zabsim-junit`: a campaign around a scenario. */
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Command } from 'commander';
import { defined } from '../../../../protocol/assert.ts';
import { drawRunOfScenario } from '../../../../scenarios/fuzz/around-scenario/draw.ts';
import { isAllowed } from '../../../../scenarios/fuzz/kinds/judge.ts';
import { judgedCampaign } from '../../../../scenarios/fuzz/kinds/verdict.ts';
import { withJavaClients } from '../../../../scenarios/addons/java/clients/with-java-clients.ts';
import { loadScenario } from '../../../../scenarios/format/loader.ts';
import { runCampaign } from '../../../../scenarios/fuzz/campaign/campaign.ts';
import type { CampaignOptions } from '../../../../scenarios/fuzz/campaign/options.ts';
import type { ReportedFailure } from '../../../../scenarios/fuzz/campaign/report.ts';
import { BadInput } from '../../../../scenarios/io/errors.ts';
import { type RunRequest, runToEnd } from '../../../../scenarios/io/run-to-end.ts';
import { writeWhole } from '../../../../scenarios/io/whole-file.ts';
import type { CampaignReport } from '../../../../scenarios/stored/report.ts';
import { type Token, onRecordedRelease, readToken } from '../../../../scenarios/stored/token.ts';
import type { ClientHost } from '../../../../sim/addons/java/clients/client-host.ts';
import type { ClassOptions } from '../../../../sim/model/plan/java-clients.ts';
import { pageWith } from '../../../formats/page-file.ts';
import { runRequest } from '../../../formats/page-request.ts';
import { progressText } from '../../../text/campaign/fuzz-messages.ts';
import {
  failedRepeat,
  failedTest,
  PREPARING,
  type RunFiles,
  type TestResult,
  testWithoutFailure,
  wholeLog,
  withNote,
  withWarnings,
  worstFailure,
} from '../text/java-test-text.ts';
import { withKnownIds } from '../../../cli/fuzz/known-defects.ts';
import type { CommandLineDeps } from '../../../cli/deps.ts';
import { withFuzzedScenario } from '../../../cli/fuzz/fuzzed-scenario.ts';
import { fuzz as withFuzzOptions } from '../../../cli/fuzz/command-options.ts';
import { campaignOptions, type FuzzFlags } from '../../../cli/fuzz/fuzz.ts';
import { type LoadedRun, loadRun } from '../../../cli/load.ts';
import { type Progress, withProgress } from '../../../cli/progress.ts';
import { refuseEarly } from '../../../../scenarios/addons/java/clients/early-refusals.ts';
import { withFairLimits } from '../../../../scenarios/fuzz/around-scenario/fair-limits.ts';
import { failuresIn } from '../../../../scenarios/explain/replay/failures.ts';
import { courseOf, hasStruck, recordingOf, ruleOf } from '../../../../scenarios/explain/replay/recording.ts';
import { editPlan } from '../../../../scenarios/format/edit-plan.ts';
import { addedFaultEdits } from '../../../../scenarios/format/edits.ts';
import { writeScenario } from '../../../../scenarios/format/scenario.ts';
import type { RunResult } from '../../../../sim/model/trace/result.ts';
import { passedRepeatText } from '../../../text/commands/repeated-test-text.ts';
import { TOO_LATE } from '../../../../scenarios/explain/replay/fitted-faults.ts';
import { inTime } from '../../../../scenarios/explain/replay/saved-failures.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { NOT_FIRED, shownPath } from '../../../text/commands/saved-failure-text.ts';
import { javaFailures, type OwnerFlags } from './saved-failures.ts';

interface Check {
  readonly deps: CommandLineDeps;
  readonly progress: Pick<Progress, 'update'>;
  readonly folder: string;
  readonly java: ClientHost;
  /** The id of the test. */
  readonly test: string;
}

/** With `stretch`, the test has given no duration, so Zabsim may choose a longer one. */
type CheckFlags = FuzzFlags & OwnerFlags & { readonly stretch?: boolean };

/** The words are those of `zabsim fuzz`, with the id of the test, and the token of a run to repeat first. */
export async function check(
  deps: CommandLineDeps,
  folder: string,
  words: readonly string[],
): Promise<TestResult | undefined> {
  const command = withFuzzOptions(new Command())
    .option('--test <id>')
    .option('--repeat <token>')
    .option('--owner <file>')
    .option('--stretch')
    .parse(words, { from: 'user' });
  refuseEarly(command.args, await deps.inputFiles());
  const { test, repeat, ...given } = withKnownIds(
    command.opts<CheckFlags & ClassOptions & { test: string; repeat?: string }>(),
  );
  const token = repeat === undefined ? undefined : readToken(repeat);
  const flags = {
    ...given,
    bail: true,
    failures: join(folder, 'failures'),
  };
  // All steps share one progress, because each would otherwise begin with two silent seconds.
  const quiet = { ...deps, env: { ...deps.env, ZABSIM_PROGRESS: '0' } };
  return withProgress(deps, PREPARING, (progress) =>
    withJavaClients(flags, deps.interruptSignal(), async (java) => {
      const context = { deps: quiet, progress, folder, java, test };
      const run = await loadRun(quiet, defined(command.args[0], 'a scenario'), { ...flags, java, seed: '' });
      const search = () => usualRuns(context, run, { ...flags, java });
      if (token === undefined) return search();
      const repeated = await withRoom(quiet, run, { ...flags, java }, (_, own) =>
        repeatRun(context, own, token, flags),
      );
      if (repeated?.note === undefined) return repeated?.failed;
      const result = await search();
      return result && withNote(result, repeated.note);
    }),
  );
}

/** The factors of the default duration that are tried. */
const STRETCHES = [1, 2, 4, 8];

/** Prepares the campaign with the first duration that is long enough for the sessions and deadlines of the code. */
async function withRoom<Result>(
  deps: CommandLineDeps,
  run: LoadedRun,
  flags: CheckFlags,
  work: (options: Partial<CampaignOptions>, run: LoadedRun) => Promise<Result>,
): Promise<Result> {
  for (const factor of flags.stretch === true ? STRETCHES : []) {
    const longer = { ...run, plan: { ...run.plan, durationMs: factor * run.plan.durationMs } };
    const done = await withFuzzedScenario(deps, longer, flags, async (options) =>
      options.around?.outOfReach.length === 0 ? { result: await work(options, longer) } : undefined,
    );
    if (done !== undefined) return done.result;
  }
  return withFuzzedScenario(deps, run, flags, (options) => work(options, run));
}

/** Replays the saved failures of the test, and then searches. It saves a new failure. */
function usualRuns(context: Check, given: LoadedRun, flags: CheckFlags): Promise<TestResult | undefined> {
  context.progress.update(() => 'making a run without faults');
  return withRoom(context.deps, given, flags, async (options, run) => {
    const calmFromMs = run.plan.durationMs - (options.around?.draws.calmMs ?? 0);
    const saved = javaFailures(flags, run.plan, calmFromMs);
    const damage = flags.only === undefined ? saved?.sort() : undefined;
    if (damage !== undefined) return damage;
    const noted = (result: TestResult) => withWarnings(result, saved?.warnings ?? []);
    for (const replay of saved?.replays ?? []) {
      const fit = (plan: RunPlan) => inTime(plan, replay.run, calmFromMs);
      const repeated = await repeatRun(context, run, { ...replay.run, test: context.test }, flags, fit);
      if (repeated === undefined) return undefined;
      if (repeated.failed)
        return noted(
          withNote(repeated.failed, `The test replays this failure first, from ${shownPath(replay.path)}.`),
        );
      saved?.passed(replay, repeated.whyIdle);
    }
    const report = await campaign(context, options, flags);
    const failure = worstFailure(report);
    if (failure?.token !== undefined) saved?.save(readToken(failure.token));
    const result = failure
      ? await examined(context, report, failure)
      : testWithoutFailure(judgedCampaign(report), context.test);
    return result && noted(result);
  });
}

interface Repeated {
  readonly failed?: TestResult;
  readonly note?: string;
  /** Why a run that hasn't failed shows no fix, if the recorded faults didn't fit or didn't fire. */
  readonly whyIdle?: string | undefined;
}

/** Makes the run of a token. If it passes, or no longer fits the test, a note says so. Undefined after an abort. */
async function repeatRun(
  context: Check,
  { plan: own }: LoadedRun,
  token: Token,
  { allowKnown }: FuzzFlags,
  fit: (plan: RunPlan) => RunPlan | undefined = (plan) => plan,
): Promise<Repeated | undefined> {
  context.progress.update(() => 'repeating the recorded run');
  const read = editPlan(
    { ...onRecordedRelease(own, token), idleFaults: undefined, recorded: token.recorded },
    addedFaultEdits(token.added),
  );
  const plan = read.ok ? fit(read.plan) : undefined;
  if (plan === undefined) {
    const whyIdle = read.ok ? TOO_LATE : read.problems[0]?.message;
    return { note: passedRepeatText(token.recorded, undefined), whyIdle };
  }
  const run = { scenario: join(context.folder, 'failure.yaml'), seed: token.recorded.seed, plan };
  const made = await runToEnd(run, context.deps.interruptSignal());
  if (made === undefined) return undefined;
  const result = withFairLimits(plan, own.timeline.length, made);
  const failures = failuresIn(result).filter((one) => !isAllowed(one, { allowsKnown: allowKnown }));
  const failure = failures.find(({ name }) => name === token.recorded.promise) ?? failures[0];
  const course = courseOf(plan, result);
  if (failure === undefined) {
    const whyIdle = hasStruck(course, token.recorded) ? undefined : NOT_FIRED;
    return { note: passedRepeatText(token.recorded, course), whyIdle };
  }
  const recorded = {
    ...recordingOf(plan, result, { promise: failure.name, rule: ruleOf(failure) }),
    java: context.java.recorded,
  };
  writeWhole(run.scenario, writeScenario({ ...plan, recorded }));
  // With the recorded failure in its plan, the page begins with the same finding as the test.
  const files = writeRunFiles(context, { ...run, plan: { ...plan, recorded } }, result);
  return { failed: failedRepeat(token, { plan, result }, recorded, files) };
}

/** A new JVM is slow in its first runs, and its compiler keeps a second core busy. */
const [RUNS_PER_JOB, CORES_PER_JOB] = [25, 2];
/** Each JVM may take 2 GB, and a build may run several tests at once. */
const MAX_JOBS = 4;

const jobsFor = (runs = 1): number =>
  Math.floor(Math.min(runs / RUNS_PER_JOB, availableParallelism() / CORES_PER_JOB, MAX_JOBS)) || 1;

async function campaign(
  { deps, progress }: Check,
  around: Partial<CampaignOptions>,
  flags: CheckFlags,
): Promise<CampaignReport> {
  const options = {
    ...campaignOptions(deps, flags, false),
    jobs: flags.jobs ?? jobsFor(flags.runs),
    isOneOff: true,
  };
  const { report, error } = await runCampaign({ ...options, ...around }, deps.interruptSignal(), {
    onProgress(state) {
      const hasFailed = state.phase === 'runs' && state.failures > 0 && flags.allowKnown === undefined;
      progress.update(() =>
        hasFailed ? 'a run has failed; looking for the faults that matter' : progressText(state),
      );
    },
  });
  deps.interruptSignal().throwIfAborted();
  if (error !== undefined) throw error;
  return report;
}

/** Makes the shrunk run again, for its evidence, its log and its page. */
async function examined(
  context: Check,
  report: CampaignReport,
  failure: ReportedFailure,
): Promise<TestResult | undefined> {
  const { deps, progress, java, test } = context;
  progress.update(() => 'writing the page of the failed run');
  const saved = failure.file === undefined ? undefined : loadScenario(failure.file, await deps.inputFiles());
  if (saved?.ok === false) throw new BadInput(saved.problems);
  const drawn = drawRunOfScenario({ around: report.around?.draws, seed: report.seed }, failure.index);
  const plan = java.attach((saved ?? drawn).plan);
  const run = { scenario: failure.file ?? 'failure.yaml', seed: drawn.seed, plan };
  const result = await runToEnd(run, deps.interruptSignal());
  if (result === undefined) return undefined;
  return failedTest(report, failure, { plan, result }, { ...writeRunFiles(context, run, result), test });
}

function writeRunFiles({ deps, folder }: Check, run: RunRequest, result: RunResult): RunFiles {
  const page = join(folder, 'run.html');
  const log = join(folder, 'run.log');
  writeWhole(page, pageWith(deps.pages.built(), [runRequest(run)]));
  writeWhole(log, wholeLog(result));
  return { page: pathToFileURL(page).href, log };
}
