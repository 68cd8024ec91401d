/** `zabsim run`, `replay` and `history` with `--real`. */
import { openReports, type RunOptions } from '../../../cli/run-options.ts';
import { CUT_SHORT, isCutShort } from '../../../../scenarios/stored/cut-short.ts';
import { classOptionsOf } from '../../../../sim/model/plan/java-clients.ts';
import { findDefect, loadCatalogue } from '../../../../scenarios/history/runs/load-defects.ts';
import { UsageError } from '../../../../scenarios/io/errors.ts';
import type { RunRequest } from '../../../../scenarios/io/run-to-end.ts';
import { type Round, type RoundProgress, Rounds } from '../../../../scenarios/addons/java/servers/rounds.ts';
import { hostOf, isInLockstep, type RealServers } from '../../../../scenarios/addons/java/servers/servers.ts';
import { isRepeatable } from '../../../../sim/run/repeat.ts';
import type { RunResult } from '../../../../sim/model/trace/result.ts';
import { runSeries } from '../../../../scenarios/series/run-series.ts';
import { parseTraceFilter } from '../../../formats/trace/trace-filter.ts';
import { realDefectJson } from '../real-json.ts';
import { printable } from '../../../text/layout/display-width.ts';
import { roundProgressText, roundsReporter } from '../text/rounds-text.ts';
import type { Reporter, Write } from '../../../text/run/reporter.ts';
import { LockstepHost } from '../../../../sim/addons/java/servers/lockstep-host.ts';
import { DEFAULT_REAL_SEED, repeatCommand } from '../../../text/run/reproduce.ts';
import { despiteErrors } from '../../../cli/created-files.ts';
import type { CommandLineDeps } from '../../../cli/deps.ts';
import { ExitStatus } from '../../../cli/exit-status.ts';
import { scenariosIn } from '../../../cli/load.ts';
import { type OpenReport, openOutputs, type TextReporter } from '../../../cli/outputs.ts';
import { showProgress } from '../../../cli/progress.ts';
import { judgeAndPrint, refuseRunOfCampaign, replayOf } from '../../../cli/replay.ts';
import { type RunContext, runOnce } from '../../../cli/run.ts';
import { withoutSecrets } from '../../../../scenarios/format/zoo-cfg/secrets.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { withTrialsOf } from '../../../cli/trials.ts';
import type { TrialInput } from '../../../../scenarios/explain/experiments/input.ts';
import { openTraces } from '../../../cli/traces.ts';
import { fillKeptRound } from './kept-round.ts';
import { type RealOptions, type RealRun, realRuns, releaseNote, withServers } from './servers.ts';
import { TimelineRecorder } from '../../../text/timeline/timeline-recorder.ts';
import type { RunRecord } from '../../../text/run/run-record.ts';
import { inNewJvm } from '../../../../scenarios/addons/java/servers/repeat.ts';
import { option } from '../../../text/layout/shell-words.ts';
import { pick } from 'es-toolkit/object';
import { loadPlanSources } from '../../../../scenarios/load/sources.ts';
import { tokenIn } from '../../../../scenarios/load/tokens.ts';
import { sameFailureIn, DOUBT } from '../../../../scenarios/explain/replay/recording.ts';
import { reportedRound, roundOf } from '../reported-round.ts';

type RealRunOptions = RunOptions & RealOptions;

export async function runOnRealServers(
  deps: CommandLineDeps,
  names: readonly string[],
  options: RealRunOptions,
): Promise<ExitStatus> {
  if (names.length === 0) throw new UsageError('no scenario is given; try `zabsim run first --real`');
  // Name each variant first, so that `runAll` notices if real servers refuse one of them.
  const { sources } = await loadPlanSources(scenariosIn(deps, names), {
    ...pick(options, ['config', 'java', 'vary']),
    variants: 'all',
    areServersReal: true,
    files: await deps.inputFiles(),
  });
  return runAll(
    deps,
    sources.map(({ word }) => word),
    options,
  );
}

/**
 * A failure of servers in lockstep has to give its fingerprint again. Of any other failure, the report says in how many
 * rounds the recorded promise is broken.
 */
export async function replayOnRealServers(
  deps: CommandLineDeps,
  word: string,
  program: readonly string[],
  options: RealRunOptions,
): Promise<ExitStatus> {
  if (program.length > 0) throw new UsageError(`--real takes one token or file, so leave out ${program[0]}`);
  refuseRunOfCampaign(word);
  const token = tokenIn(word);
  if (token === undefined && isCutShort(word)) throw new UsageError(`${word} is not whole: ${CUT_SHORT}`);
  return runAll(deps, [word], { ...options, isReplay: true, strict: token?.recorded.rule === DOUBT });
}

export async function defectOnRealServers(
  deps: CommandLineDeps,
  words: readonly string[],
  options: RealRunOptions,
): Promise<ExitStatus> {
  if (words.length === 0) throw new UsageError('--real needs an issue; try `zabsim history 4643 --real`');
  const defect = findDefect(loadCatalogue(), words.join(' '));
  const jsonReporter = (write: Write): Reporter => {
    const rounds: Round[] = [];
    return {
      onRun(record) {
        const round = roundOf(record);
        if (round !== undefined) rounds.push(round);
      },
      endScenario: () => write(realDefectJson(defect, rounds)),
    };
  };
  // The JSON of `history` is one array, so it takes the place of the text.
  return runAll(deps, [defect.id], { ...options, json: false }, (write, style) =>
    options.json === true ? jsonReporter(write) : roundsReporter(write, style),
  );
}

/** Refused scenarios are reported first. The others are run, and the status is then 2. */
async function runAll(
  deps: CommandLineDeps,
  names: readonly string[],
  options: RealRunOptions,
  text: TextReporter = roundsReporter,
): Promise<ExitStatus> {
  if (options.realTime === true && options.causes === true)
    throw new UsageError("--causes can't be used with --real-time; use --real instead");
  const possible = await realRuns(deps, names, options);
  if (options.traceOnly !== undefined)
    for (const { plan } of possible) parseTraceFilter(options.traceOnly, plan);
  const reports = openReports(options);
  const status = await withServers(deps, options, (servers) => {
    for (const run of possible) deps.stderr.write(releaseNote(run, servers));
    return runOn(
      servers,
      deps,
      possible.map(({ word }) => word),
      options,
      { reports, text },
    );
  });
  return status !== ExitStatus.INTERRUPTED && possible.length < names.length ? ExitStatus.USAGE : status;
}

async function runOn(
  servers: RealServers,
  deps: CommandLineDeps,
  names: readonly string[],
  options: RealRunOptions,
  { reports, text }: { readonly reports: readonly OpenReport[]; readonly text: TextReporter },
): Promise<ExitStatus> {
  const runs = await realRuns(deps, names, options, servers);
  const progress = showProgress(deps);
  const write: Write = (piece) => {
    progress.clear();
    deps.stdout.write(piece);
  };
  const traces = openTraces(deps, options, reports, write);
  const outputs = openOutputs(deps, options, reports, write, text);
  const context = { deps, outputs, progress, traces, path: options.path };
  const results: RunResult[] = [];
  try {
    for (const run of runs) results.push(...(await makeRounds(context, run, servers, options)));
  } catch (error) {
    // After an error, the reports would look whole, although rounds are missing.
    if (!deps.interruptSignal().aborted) for (const { file } of reports) file.discard();
    throw error;
  } finally {
    progress.clear();
    despiteErrors([() => outputs.end(), () => traces.end()]);
  }
  const replayed =
    options.isReplay === true ? await judged(deps, runs[0], { servers, results }, options) : undefined;
  if (replayed !== undefined) return replayed;
  if (runs.length < names.length) return ExitStatus.USAGE;
  return results.every(({ verdict }) => verdict === 'kept') ? ExitStatus.PASSED : ExitStatus.FAILED;
}

/** Compares the rounds with the recorded one. Undefined if that was simulated, unless a token has recorded it. */
async function judged(
  deps: CommandLineDeps,
  { plan, seed, source }: RealRun,
  { servers, results }: { readonly servers: RealServers; readonly results: readonly RunResult[] },
  options: RealRunOptions,
): Promise<ExitStatus | undefined> {
  const { recorded, token } = source;
  if (recorded?.promise === undefined || recorded.seed !== seed) return undefined;
  const failed = results.filter((one) => sameFailureIn(one, recorded) !== undefined);
  const result = failed.find((one) => one.fingerprint === recorded.fingerprint) ?? failed[0] ?? results[0];
  if (result === undefined) return undefined;
  const replay = replayOf(source, { plan, result }, { config: options.config });
  if (isInLockstep(servers) && (recorded.real ?? token) !== undefined) {
    const real = { servers: servers.runner.recorded, paths: options.zookeeper ?? [] };
    const repeats = (other: RunResult): boolean => isRepeatable([inNewJvm(servers.runner)], plan, other);
    const live = servers.runner.attach(plan);
    return judgeAndPrint(deps, { ...replay, plan: live, real, isRepeatable: repeats }, options);
  }
  const outcome = {
    kind: 'inRealTime',
    promise: recorded.promise,
    isBrokenAgain: failed.length > 0,
  } as const;
  return token && judgeAndPrint(deps, replay, options, outcome);
}

/** Rejects with the reason of the interrupt, after it has reported the rounds that had ended. */
async function makeRounds(
  context: RunContext,
  { source, word: _word, ...run }: RealRun,
  servers: RealServers,
  options: RealRunOptions,
): Promise<readonly RunResult[]> {
  const { deps, outputs, progress } = context;
  const { rounds: count = 1, config, strict = false } = options;
  const { scenario, plan } = run;
  const signal = deps.interruptSignal();
  const rounds = new Rounds(run, servers, signal);
  // No seed repeats a round in real time, so its command names only one that the user has chosen.
  const seed =
    servers.runner instanceof LockstepHost || run.seed !== DEFAULT_REAL_SEED ? run.seed : undefined;
  const named = { scenario, seed, config, ...classOptionsOf(plan.java), real: options, failsStrict: strict };
  const command = repeatCommand('run', named, option('--rounds', options.rounds?.toString()));
  const origin = {
    command,
    options: { ...classOptionsOf(plan.java), real: options },
    code: { java: plan.java?.recorded, real: isInLockstep(servers) ? servers.runner.recorded : undefined },
  };
  const results: RunResult[] = [];
  const ended = await runSeries<RunRecord>({
    count,
    isStrict: strict,
    hasDoubts: source.hasWarnings,
    hasSummary: false,
    signal,
    async make(index) {
      const title = `round ${index + 1} of ${count} on ZooKeeper ${servers.release}`;
      const { round, record } = await nextRound(context, rounds, run, { ...options, title });
      const attach = (one: RunPlan): RunPlan => hostOf(servers).attach(one, { round: round.number });
      const real = reportedRound(round, origin);
      const adapt = (input?: TrialInput) => input && onRealServers(input, attach, options, round.number);
      const tested =
        options.causes === true
          ? await withTrialsOf(context, { ...record, plan: attach(plan), real }, { adapt })
          : record.result;
      const result = { ...tested, wallMs: round.wallMs };
      return { ...record, result, inputs: source.inputs, real };
    },
    simulated: () => run,
    onRun(record) {
      outputs.onRun(record);
      results.push(record.result);
    },
    onEnd(verdict) {
      progress.clear();
      outputs.endScenario(verdict);
    },
  });
  if (ended === 'interrupted') throw signal.reason;
  return results;
}

/** The input whose edits run on the servers of this round. */
function onRealServers(
  input: TrialInput,
  attach: (plan: RunPlan) => RunPlan,
  { zookeeper, property }: RealRunOptions,
  round: number,
): TrialInput {
  const real = { zookeeper, property: property?.map(withoutSecrets) };
  return {
    document: input.document,
    base: { ...input.base, real, round: round === 1 ? undefined : round },
    load(edit) {
      const plan = input.load(edit);
      return plan && attach(plan);
    },
  };
}

async function nextRound(
  context: RunContext,
  rounds: Rounds,
  run: RunRequest,
  { title, ...options }: RealOptions & { readonly title: string },
): Promise<{ readonly round: Round; readonly record: RunRecord }> {
  const { deps, progress, traces, path } = context;
  const { scenario } = run;
  const recorder = new TimelineRecorder(run.plan);
  const onProgress = (reached: RoundProgress): void =>
    progress.update(() => printable(`${scenario}  ${title}  ${roundProgressText(reached, run.plan)}`));
  const { round, plan } = await rounds.next(onProgress, [recorder]);
  if (round.folder !== undefined) await fillKeptRound(deps, { round, plan }, round.folder, options);
  const { result } = round.observed;
  // Only traces, the history of a znode and the explanation of a failure need the recording to run again.
  const hasHeld = result.promises.every(({ kept }) => kept) && result.expectations.every(({ met }) => met);
  if (!traces.areWanted && path === undefined && hasHeld)
    return { round, record: { plan, result: { ...result, scenario }, timeline: recorder.timeline() } };
  const record = await runOnce(context, { ...run, plan }, () => `${title}  reporting`);
  if (!('result' in record)) throw deps.interruptSignal().reason;
  return { round, record };
}
