import { pastedToken, splitToken } from '../../scenarios/explain/replay/pasted-token.ts';
import { existsSync } from 'node:fs';
import { isGreen, judged } from '../../scenarios/series/green.ts';
import { defined } from '../../protocol/assert.ts';
import type { PlanSource } from '../../scenarios/load/sources.ts';
import {
  judgeReplay,
  needsProgram,
  type Replay,
  type ReplayOutcome,
} from '../../scenarios/explain/replay/judge-replay.ts';
import { DOUBT, STRICT } from '../../scenarios/explain/replay/recording.ts';
import { namedPath } from '../../scenarios/format/library.ts';
import { UsageError } from '../../scenarios/io/errors.ts';
import { withSlashes } from '../../scenarios/io/files.ts';
import { CUT_SHORT, isCutShort } from '../../scenarios/stored/cut-short.ts';
import { printable } from '../text/layout/display-width.ts';
import { cannotTellText, otherSeedsFinding, replayText } from '../text/commands/replay-text.ts';
import { campaignRunIn, repeatCommand } from '../text/run/reproduce.ts';
import type { RunRecord } from '../text/run/run-record.ts';
import type { CommandLineDeps } from './deps.ts';
import { ExitStatus } from './exit-status.ts';
import { loadSources } from './load.ts';
import { withProgress } from './progress.ts';
import type { RunOptions } from './run-options.ts';
import { runSources } from './run.ts';
import { givenSeed } from './seeds.ts';

/**
 * `zabsim replay` runs a token, a failure file or a tape, and compares the run with the recorded one.
 * `zabsim replay SCENARIO --seed N` is `zabsim run`, but never draws a seed.
 */
export async function replayScenario(
  deps: CommandLineDeps,
  first: string,
  rest: readonly string[],
  options: RunOptions,
): Promise<ExitStatus> {
  const word = splitToken(first, rest) ?? pastedToken(first);
  refuseRunOfCampaign(word);
  if (!existsSync(word) && /^\.zabsim[/\\][^:]*$/.test(word))
    throw new UsageError(
      `there is no file ${word}; the log has a command that needs none, below "To repeat this run"`,
    );
  const isCut = existsSync(word) && isCutShort(word);
  if (isCut) deps.stderr.write(`warning: ${printable(word)} is not whole: ${CUT_SHORT}\n`);
  const source = defined((await loadSources(deps, [word], options))[0], 'the source of the plan');
  const { recorded } = source;
  checkReplayable(word, source, givenSeed(options, deps));
  if (recorded !== undefined && [undefined, recorded.seed].includes(options.seed))
    return replayAndJudge(deps, source, options, isCut);
  const status = await runSources(deps, [source], options);
  if (status !== ExitStatus.INTERRUPTED)
    answerStream(deps, options).write(`\n${cannotTellText(`--seed ${givenSeed(options, deps) ?? ''}`)}\n`);
  return status;
}

/** Throws UsageError for a word such as `75/3`, unless a file or a library scenario has that name. */
export function refuseRunOfCampaign(word: string): void {
  const run = existsSync(word) || namedPath(word) !== undefined ? undefined : campaignRunIn(word);
  if (run === undefined) return;
  const command = repeatCommand('fuzz', { seed: run.seed }, ['--only', String(run.index)]);
  throw new UsageError(
    `${printable(word)} is a run of a campaign, and no token. Add the scenario and the options of that campaign to: ${command}`,
  );
}

const answerStream = (deps: CommandLineDeps, { json }: RunOptions) =>
  json === true ? deps.stderr : deps.stdout;

async function replayAndJudge(
  deps: CommandLineDeps,
  source: PlanSource,
  options: RunOptions,
  isCut: boolean,
): Promise<ExitStatus> {
  const isOfRule = source.recorded?.promise === STRICT;
  const answered: Judged[] = [];
  const reported: RunRecord[] = [];
  const runStatus = await runSources(
    deps,
    [source],
    { ...options, strict: source.recorded?.rule === DOUBT },
    {
      async beforeReport(run) {
        // Such a failure is compared later, because the rule for green is applied only after the last run.
        if (isOfRule) return run;
        const replay = replayOf(source, run, options);
        const outcome = await judge(deps, replay);
        answered.push({ replay, outcome });
        const isReproduced = outcome.kind === 'reproduced';
        return isCut ? run : { ...run, isReproduced, ofOtherSeeds: otherSeedsFinding(replay, outcome) };
      },
      afterReport: (run) => reported.push(run),
    },
  );
  if (answered[0] !== undefined) return print(deps, answered[0], options, isCut);
  if (reported[0] === undefined) return runStatus;
  return judgeAndPrint(deps, replayOf(source, reported[0], options), options);
}

/** Describes a replay: the run, the recorded run, and how their release, zoo.cfg and scenario file differ. */
export function replayOf(
  { token, bases = [], recorded, recordedRelease, inputs, hasUnequalServers }: PlanSource,
  { plan, result }: Pick<RunRecord, 'plan' | 'result'>,
  given: Pick<RunOptions, 'release' | 'config'>,
): Replay {
  const config =
    given.config !== undefined && withSlashes(given.config) !== token?.config ? given.config : undefined;
  // Compare hashes only within one build of Zabsim, because another build may hash an unchanged file differently.
  const isComparable = token?.hash !== undefined && config === undefined && recorded?.build === result.build;
  const isEdited = isComparable && inputs().hash !== token.hash;
  const isOfConfig = token?.ownHash !== undefined && token.ownHash === inputs().ownHash;
  const changed = isOfConfig ? [token.config] : [token?.scenario, ...bases, token?.config];
  return {
    plan,
    result,
    recorded: defined(recorded, 'a recorded run'),
    release: given.release === undefined || plan.release === recordedRelease ? undefined : plan.release,
    config,
    hasUnequalServers,
    edited: isEdited ? changed.filter(Boolean).join(' or ') : undefined,
  };
}

interface Judged {
  readonly replay: Replay;
  readonly outcome: ReplayOutcome;
}

export async function judgeAndPrint(
  deps: CommandLineDeps,
  replay: Replay,
  options: RunOptions,
  known?: ReplayOutcome,
): Promise<ExitStatus> {
  return print(deps, { replay, outcome: known ?? (await judge(deps, replay)) }, options, false);
}

function judge(deps: CommandLineDeps, replay: Replay): Promise<ReplayOutcome> {
  return withProgress(deps, 'trying other seeds', (progress) =>
    judgeReplay(replay, {
      signal: deps.interruptSignal(),
      onSeed: (seed) => progress.update(() => `trying other seeds: ${printable(seed)}`),
    }),
  );
}

function print(
  deps: CommandLineDeps,
  { replay, outcome }: Judged,
  options: RunOptions,
  isCut: boolean,
): ExitStatus {
  const { scenario } = replay.result;
  const status = replayStatus(replay, outcome);
  if (isCut && status !== ExitStatus.FAILED)
    throw new UsageError(
      `${scenario} is cut off, so this run cannot be compared with the recorded one; run the command that found it again`,
    );
  answerStream(deps, options).write(replayText(replay, outcome));
  return status;
}

function checkReplayable(word: string, source: PlanSource, seed: string | undefined): void {
  const { token, recorded } = source;
  const name = token === undefined ? word : 'the token';
  if (needsProgram(source.planOf(recorded?.seed ?? '').plan))
    throw new UsageError(
      `${name} has the faults for a real program; replay the tape of its round, or name the program: ${repeatCommand('replay', { scenario: word, program: ['COMMAND'] })}`,
    );
  if (recorded?.real !== undefined)
    throw new UsageError(
      `${name} is a failure of real servers of ZooKeeper ${recorded.real.zookeeper}; add --real to repeat it, or simulate it with \`run\``,
    );
  if (token !== undefined && recorded?.fingerprint === undefined)
    throw new UsageError(
      'the token is a failure of real servers in real time; add --real-time to repeat it, or simulate it with `run`',
    );
  if (recorded === undefined && seed === undefined)
    throw new UsageError(
      `${word} is not a failure file, so the seed of the run is needed: replay ${word} --seed N`,
    );
}

function replayStatus({ result }: Replay, outcome: ReplayOutcome): ExitStatus {
  switch (outcome.kind) {
    case 'reproduced':
    case 'stillBroken':
    case 'brokenWithOtherSeed':
    case 'unknownRelease':
      return ExitStatus.FAILED;
    case 'inRealTime':
      return outcome.isBrokenAgain ? ExitStatus.FAILED : ExitStatus.NOT_REPRODUCED;
    case 'notReproduced':
    case 'tapeNotReproduced':
    case 'needsCode':
    case 'otherRule':
    case 'notStruck':
    case 'notTested':
    case 'unequalServers':
    case 'repairedByDefault':
      return ExitStatus.NOT_REPRODUCED;
    case 'interrupted':
      return ExitStatus.INTERRUPTED;
    case 'fixed':
      // Other seeds have tested the repair, so this run need not test everything itself.
      return judged(result, { isOneOfMany: true }).verdict === 'kept' ? ExitStatus.PASSED : ExitStatus.FAILED;
    case 'tapeWithoutFingerprint':
    case 'tapeReproduced':
    case 'tapeOfOtherBuild':
      return isGreen(result) ? ExitStatus.PASSED : ExitStatus.FAILED;
  }
}
