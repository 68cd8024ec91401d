/** `zabsim run`, `replay` and `history` with `--real`. */
import { exactName } from '../../../protocol/release/release.ts';
import { findDefect, loadKnownDefects } from '../../../scenarios/history/runs/load-defects.ts';
import { CUT_SHORT, isCutShort } from '../../../scenarios/fuzz/campaign/failure-files.ts';
import { BadInput, UsageError } from '../../../scenarios/io/errors.ts';
import type { RunRequest } from '../../../scenarios/io/run-to-end.ts';
import { loadPlanSources, type PlanSource } from '../../../scenarios/load/sources.ts';
import { type Round, Rounds } from '../../../scenarios/real/rounds.ts';
import { type RealServers, refusalsOf, withRealServers } from '../../../scenarios/real/servers.ts';
import { realDefectJson } from '../../formats/real-json.ts';
import { printable } from '../../text/display-width.ts';
import { problemsText } from '../../text/problem-text.ts';
import { roundProgressText, roundsReporter } from '../../text/real/rounds-text.ts';
import type { Reporter, Write } from '../../text/reporter.ts';
import { DEFAULT_REAL_SEED, realCommand } from '../../text/reproduce.ts';
import { despiteErrors, filesOf } from '../created-files.ts';
import type { CommandLineDeps } from '../deps.ts';
import { ExitStatus } from '../exit-status.ts';
import { loadSources, scenariosIn } from '../load.ts';
import { openOutputs, type TextReporter } from '../outputs.ts';
import { showProgress } from '../progress.ts';
import { openReports, type RunContext, runOnce, type RunOptions } from '../run.ts';
import { givenSeed } from '../seeds.ts';
import { openTraces, traceFilter } from '../traces.ts';
import { fillKeptRound, type RealOptions } from './kept-round.ts';

type RealRunOptions = RunOptions & RealOptions;

export async function runOnRealServers(
  deps: CommandLineDeps,
  names: readonly string[],
  options: RealRunOptions,
): Promise<ExitStatus> {
  if (names.length === 0) throw new UsageError('no scenario is given; try `zabsim run first --real`');
  return runAll(deps, scenariosIn(deps, names), options);
}

/** A round has no fingerprint to compare, so the report says whether the recorded promise is broken. */
export async function replayOnRealServers(
  deps: CommandLineDeps,
  scenario: string,
  options: RealRunOptions,
): Promise<ExitStatus> {
  if (isCutShort(filesOf(deps), scenario)) throw new UsageError(`${scenario} is not whole: ${CUT_SHORT}`);
  return runAll(deps, [scenario], options);
}

export async function defectOnRealServers(
  deps: CommandLineDeps,
  words: readonly string[],
  options: RealRunOptions,
): Promise<ExitStatus> {
  if (words.length === 0) throw new UsageError('--real needs an issue; try `zabsim history 4643 --real`');
  const defect = findDefect(loadKnownDefects(), words.join(' '));
  const jsonReporter = (write: Write): Reporter => {
    const rounds: Round[] = [];
    return {
      onRun({ real }) {
        if (real !== undefined) rounds.push(real);
      },
      endScenario: () => write(realDefectJson(defect, rounds)),
    };
  };
  // The JSON of `history` is one array, so it takes the place of the text.
  return runAll(deps, [defect.id], { ...options, json: false }, (write, style) =>
    options.json === true ? jsonReporter(write) : roundsReporter(write, style, true),
  );
}

/** Refused scenarios are reported first. The others are run, and the status is then 2. */
async function runAll(
  deps: CommandLineDeps,
  names: readonly string[],
  options: RealRunOptions,
  text: TextReporter = roundsReporter,
): Promise<ExitStatus> {
  const requestOf = (source: PlanSource): RunRequest => {
    const seed = options.seed ?? source.recorded?.seed ?? givenSeed(options, deps) ?? DEFAULT_REAL_SEED;
    return { scenario: source.scenario, seed, plan: source.planOf(seed).plan };
  };
  const { config, traceOnly } = options;
  const possible = accepted(deps, loadSources(deps, names, { config }).map(requestOf));
  if (traceOnly !== undefined) for (const { plan } of possible) traceFilter(traceOnly, plan);
  const reports = openReports(filesOf(deps), options);
  const status = await withRealServers(options, deps.interruptSignal(), async (servers) => {
    for (const run of possible) deps.stderr.write(releaseNote(run, servers));
    // The release decides how a zoo.cfg is read.
    const { sources } = loadPlanSources(
      possible.map(({ scenario }) => scenario),
      { config, release: servers.simulatedRelease },
    );
    const runs = accepted(deps, sources.map(requestOf), servers);
    const progress = showProgress(deps);
    const write: Write = (piece) => {
      progress.clear();
      deps.stdout.write(piece);
    };
    const traces = openTraces(deps, options, reports, write);
    const outputs = openOutputs(deps, options, reports, write, text);
    const context = { deps, outputs, progress, traces, path: options.path };
    try {
      let hasFailed = false;
      for (const run of runs) if (!(await passesRounds(context, run, servers, options))) hasFailed = true;
      return runs.length < names.length
        ? ExitStatus.USAGE
        : hasFailed
          ? ExitStatus.FAILED
          : ExitStatus.PASSED;
    } catch (error) {
      // After an error, the reports would look whole, although rounds are missing.
      if (!deps.interruptSignal().aborted) for (const { file } of reports) file.discard();
      throw error;
    } finally {
      progress.clear();
      despiteErrors([() => outputs.end(), () => traces.end()]);
    }
  });
  if (status === undefined) deps.stderr.write('Interrupted: a round that had not ended proves nothing.\n');
  return status ?? ExitStatus.INTERRUPTED;
}

/** Prints why the others are refused. Throws BadInput if all are. */
function accepted(
  deps: CommandLineDeps,
  runs: readonly RunRequest[],
  servers?: RealServers,
): readonly RunRequest[] {
  const refusals = runs.map(({ scenario, plan }) => refusalsOf(scenario, plan, servers));
  const left = runs.filter((_, index) => refusals[index]?.length === 0);
  const last = left.length === 0 ? refusals.pop() : undefined;
  for (const problems of refusals) deps.stderr.write(problemsText(problems));
  if (last !== undefined) throw new BadInput(last);
  return left;
}

function releaseNote({ scenario, plan: { release } }: RunRequest, servers: RealServers): string {
  if (release === undefined || exactName(release) === servers.simulatedRelease) return '';
  const note = `note: ${scenario} names the release ${release}, but runs as ${servers.release}, which the real servers have`;
  return `${printable(note)}\n`;
}

/** Rejects with the reason of the interrupt, after it has reported the rounds that had ended. */
async function passesRounds(
  context: Omit<RunContext, 'onRun'>,
  run: RunRequest,
  servers: RealServers,
  options: RealRunOptions,
): Promise<boolean> {
  const { deps, outputs, progress } = context;
  const { rounds: count = 1, zookeeper, config } = options;
  const { scenario, plan } = run;
  const signal = deps.interruptSignal();
  const rounds = new Rounds(run, servers, signal);
  const seed = run.seed === plan.recorded?.seed ? undefined : run.seed;
  const command = realCommand({ scenario, seed, config, zookeeper, rounds: options.rounds });
  let passes = true;
  try {
    for (let number = 1; number <= count; number++) {
      const title = `round ${number} of ${count} on ZooKeeper ${servers.release}`;
      const recorded = await rounds.next((reached) =>
        progress.update(() => printable(`${scenario}  ${title}  ${roundProgressText(reached, plan)}`)),
      );
      const { round } = recorded;
      if (round.folder !== undefined) await fillKeptRound(deps, recorded, round.folder, options);
      const record = await runOnce(context, { ...run, plan: recorded.plan }, () => `${title}  reporting`);
      if (!('result' in record)) throw signal.reason;
      outputs.onRun({
        ...record,
        result: { ...record.result, wallMs: round.wallMs },
        real: { ...round, command },
      });
      if (record.result.verdict !== 'kept') passes = false;
    }
  } finally {
    progress.clear();
    outputs.endScenario();
  }
  return passes;
}
