import { type HuntFiles, saveFinding } from '../../../scenarios/addons/serve/hunt/failure-files.ts';
import {
  type HuntListener,
  type HuntOptions,
  type HuntResult,
  hunt as huntFaults,
  NoSessionOpened,
  repeatHunt,
} from '../../../scenarios/addons/serve/hunt/hunt.ts';
import { UsageError } from '../../../scenarios/io/errors.ts';
import {
  huntAnswerText,
  huntReport,
  type HuntReport,
  huntText,
  noSessionText,
  oneJobText,
  progressLine,
  roundLine,
} from './hunt-text.ts';
import { problemsText } from '../../text/commands/problem-text.ts';
import { repeatCommand } from '../../text/run/reproduce.ts';
import { checkFolder } from '../../cli/created-files.ts';
import { isGreen } from '../../../scenarios/series/green.ts';
import type { CommandLineDeps } from '../../cli/deps.ts';
import { ExitStatus } from '../../cli/exit-status.ts';
import { showProgress } from '../../cli/progress.ts';
import { type EnsembleFlags, type PlanToServe, planToServe } from './serve.ts';
import { givenSeed } from '../../cli/seeds.ts';
import { textStyle } from '../../cli/terminal-output.ts';
import {
  type HuntAnswer,
  judgeRounds,
  seedsBesides,
} from '../../../scenarios/addons/serve/hunt/judge-rounds.ts';
import { tokenIn } from '../../../scenarios/load/tokens.ts';
import { needsProgram } from '../../../scenarios/explain/replay/judge-replay.ts';
import { flagOf, HUNT_FOLDER } from '../../cli/option-values.ts';

interface HuntFlags extends EnsembleFlags {
  readonly time?: number;
  readonly rounds?: number;
  readonly jobs?: number;
  readonly shrinkTime: number;
  readonly roundTimeout?: number;
  readonly repeat?: string;
  readonly strict?: boolean;
  readonly failures: string;
  readonly json?: boolean;
  /** Not a flag: loading the ensemble gave a warning. */
  readonly hasWarnings?: boolean;
  /** Only for `replay`: the seeds of further rounds. */
  readonly otherSeeds?: readonly string[];
}

/** The search lasts this long if neither `--time` nor `--rounds` is given. */
const DEFAULT_TIME_MS = 300_000;

const STATUS: Readonly<Record<Exclude<HuntResult['verdict'], 'kept'>, ExitStatus>> = {
  broken: ExitStatus.FAILED,
  'not-reproduced': ExitStatus.NOT_REPRODUCED,
  interrupted: ExitStatus.INTERRUPTED,
};

/** `zabsim hunt -- COMMAND`. The command only ever comes from the command line, never from a file. */
export async function hunt(
  deps: CommandLineDeps,
  command: readonly string[],
  flags: HuntFlags,
): Promise<ExitStatus> {
  const served = await planToServe(deps, flags.repeat, flags);
  const { report } = await huntAndReport(deps, command, served, {
    ...flags,
    hasWarnings: served.hasWarnings,
  });
  if (report.verdict !== 'kept') return STATUS[report.verdict];
  return isGreen(report) && !report.failsStrict ? ExitStatus.PASSED : ExitStatus.FAILED;
}

/** The options of `replay` that report on one simulated run. A program has several rounds in real time instead. */
const OF_SIMULATED_RUNS = [
  'save',
  'timeline',
  'verbose',
  'junit',
  'report',
  'path',
  'trace',
  'trace=json',
  'traceOnly',
  'causes',
  'classPath',
  'maven',
];

function refuseOptionsOfRuns(options: object): void {
  const [name, value] = Object.entries(options).find(([one]) => OF_SIMULATED_RUNS.includes(one)) ?? [];
  if (name === undefined) return;
  const flag = value === false ? `--no-${name}` : flagOf(name);
  throw new UsageError(
    `${flag} can't be used with a program. Leave it out, or replay the failure's .tape file, which needs no program`,
  );
}

/** `zabsim replay TOKEN -- COMMAND`, and the same with the file of a hunt. */
export async function replayHunt(
  deps: CommandLineDeps,
  word: string,
  command: readonly string[],
  options: Pick<HuntFlags, 'seed' | 'config' | 'release' | 'json'>,
): Promise<ExitStatus> {
  refuseOptionsOfRuns(options);
  const token = tokenIn(word);
  const served = await planToServe(deps, word, options);
  const { plan } = served;
  const promise = needsProgram(plan) ? plan.recorded?.promise : undefined;
  if (promise === undefined && options.config !== undefined)
    throw new UsageError(
      "--config can't be used with a program, because a failure of `hunt` has its own servers. To search on others, run `zabsim hunt --config FILE -- COMMAND`",
    );
  if (promise === undefined)
    throw new UsageError(`only a failure of \`hunt\` takes a program, so leave out ${command.join(' ')}`);
  const isSteady = token?.hunt === 'steady';
  const otherSeeds = isSteady ? seedsBesides(plan.recorded?.seed) : [];
  const flags = { config: token?.config, ...options, repeat: word, failures: HUNT_FOLDER, shrinkTime: 0 };
  const { result } = await huntAndReport(deps, command, served, { ...flags, otherSeeds });
  if (result.verdict === 'interrupted') return ExitStatus.INTERRUPTED;
  const answer = judgeRounds(result, { promise, isSteady });
  (options.json === true ? deps.stderr : deps.stdout).write(huntAnswerText(promise, answer));
  return ANSWER_STATUS[answer.kind];
}

const ANSWER_STATUS: Readonly<Record<HuntAnswer['kind'], ExitStatus>> = {
  brokenAgain: ExitStatus.FAILED,
  fixed: ExitStatus.PASSED,
  otherRule: ExitStatus.NOT_REPRODUCED,
  notStruck: ExitStatus.NOT_REPRODUCED,
  notTested: ExitStatus.NOT_REPRODUCED,
  chance: ExitStatus.NOT_REPRODUCED,
};

async function huntAndReport(
  deps: CommandLineDeps,
  command: readonly string[],
  served: PlanToServe,
  flags: HuntFlags,
): Promise<{ readonly result: HuntResult; readonly report: HuntReport }> {
  const startedMs = deps.nowMs();
  const options = huntOptions(deps, command, served, flags);
  // The folder is checked before the search, so that no finding is lost.
  checkFolder(flags.failures);
  const result = await huntWithProgress(deps, options, flags);
  const ms = deps.nowMs() - startedMs;
  let files: HuntFiles | undefined;
  let report: HuntReport;
  try {
    const failed = result.finding ?? result.unconfirmed;
    files = failed && saveFinding(flags.failures, failed);
  } finally {
    // The finding is printed even if its files cannot be written.
    report = huntReport(result, { ...flags, seed: options.seed, ms, files });
    deps.stdout.write(
      flags.json === true ? `${JSON.stringify(report)}\n` : huntText(report, textStyle(deps)),
    );
  }
  return { result, report };
}

function huntOptions(
  deps: CommandLineDeps,
  command: readonly string[],
  { plan, fourLetterWords }: PlanToServe,
  flags: HuntFlags,
): HuntOptions {
  const { repeat } = flags;
  if (plan.expectations.length > 0)
    throw new UsageError(
      '`hunt` judges no `expect`; delete that key, or give the scenario to `zabsim serve`',
    );
  if (repeat !== undefined && plan.tape !== undefined)
    throw new UsageError(
      `--repeat needs the .yaml file; a tape runs without the program: ${repeatCommand('replay', { scenario: repeat })}`,
    );
  return {
    command,
    env: deps.env,
    plan,
    seed: flags.seed ?? plan.recorded?.seed ?? givenSeed(flags, deps) ?? deps.drawSeed(),
    fourLetterWords,
    roundTimeoutMs: flags.roundTimeout,
    jobs: flags.jobs,
    formatProblems: problemsText,
  };
}

async function huntWithProgress(
  deps: CommandLineDeps,
  options: HuntOptions,
  flags: HuntFlags,
): Promise<HuntResult> {
  const {
    rounds,
    shrinkTime: shrinkMs,
    time: searchMs = rounds === undefined ? DEFAULT_TIME_MS : Infinity,
  } = flags;
  const signal = deps.interruptSignal();
  let progress = showProgress(deps);
  const print = (line: string): void => {
    progress.clear();
    deps.stderr.write(`${line}\n`);
    progress = showProgress(deps);
  };
  const listener: HuntListener = {
    onProgress: (round, others) => progress.update(() => progressLine(round, others)),
    onRoundEnded: (round) => print(roundLine(round)),
    onUnconfirmed: (unconfirmed) => print(oneJobText(unconfirmed)),
  };
  try {
    if (flags.repeat !== undefined)
      return await repeatHunt({ ...options, rounds, otherSeeds: flags.otherSeeds ?? [] }, signal, listener);
    return await huntFaults(
      { ...options, searchRounds: rounds ?? Infinity, searchMs, shrinkMs },
      signal,
      listener,
    );
  } catch (error) {
    throw error instanceof NoSessionOpened ? new UsageError(noSessionText(error)) : error;
  } finally {
    progress.clear();
  }
}
