import { existsSync } from 'node:fs';
import { namedPath } from '../../scenarios/format/library.ts';
import { CUT_SHORT, isCutShort } from '../../scenarios/fuzz/campaign/failure-files.ts';
import { UsageError } from '../../scenarios/io/errors.ts';
import { loadWithConfig } from '../../scenarios/apps/load/sources.ts';
import {
  judgeReplay,
  needsProgram,
  type Replay,
  type ReplayOutcome,
} from '../../scenarios/explain/replay/judge-replay.ts';
import { OTHER_SEEDS } from '../../scenarios/explain/replay/other-seeds.ts';
import type { RunPlan } from '../../sim/plan/plan.ts';
import { printable } from '../text/display-width.ts';
import { scenarioSeedNote } from '../text/fuzz-messages.ts';
import { otherSeedsFinding, replayText } from '../text/replay-text.ts';
import { campaignRunIn, repeatCommand } from '../text/reproduce.ts';
import { filesOf } from './created-files.ts';
import type { CommandLineDeps } from './deps.ts';
import { ExitStatus } from './exit-status.ts';
import type { DrawOptions } from './fuzz/find-again.ts';
import { withProgress } from './progress.ts';
import { runScenarios, type RunOptions } from './run.ts';
import { givenSeed } from './seeds.ts';
import { option } from '../text/shell-words.ts';

/**
 * `zabsim replay FAILURE-FILE` runs a failure file or a tape, and compares the run with the one that the file recorded.
 * `zabsim replay SCENARIO --seed N` is `zabsim run`, but never draws a seed. `zabsim replay 75/3` first makes the
 * failure file of that run of a campaign.
 */
export async function replayScenario(
  deps: CommandLineDeps,
  word: string,
  { profile, strategy, ...options }: RunOptions & DrawOptions,
): Promise<ExitStatus> {
  const run = campaignRunOf(word);
  if (run === undefined) {
    if ((profile ?? strategy) !== undefined)
      throw new UsageError(
        '--profile and --strategy can only be used with a run of a campaign, such as 75/3',
      );
    return replayFile(deps, word, options);
  }
  if ((options.seed ?? options.config) !== undefined)
    throw new UsageError(`${word} has its own seed and servers, so leave out --seed and --config`);
  const { findAgain } = await import('./fuzz/find-again.ts');
  const found = await findAgain(deps, run, { ...options, profile, strategy });
  // The file has the release of the campaign.
  return typeof found === 'string' ? replayFile(deps, found, { ...options, release: undefined }) : found;
}

/** A file or a scenario of that name comes first. */
export const campaignRunOf = (word: string): ReturnType<typeof campaignRunIn> =>
  existsSync(word) || namedPath(word) !== undefined ? undefined : campaignRunIn(word);

async function replayFile(deps: CommandLineDeps, scenario: string, options: RunOptions): Promise<ExitStatus> {
  if (!existsSync(scenario) && /^\.zabsim[/\\]/.test(scenario))
    throw new UsageError(
      `there is no file ${scenario}; the log has a command that needs none, after "Without the file"`,
    );
  const loaded = loadWithConfig(scenario, { config: options.config });
  const recorded = loaded.ok ? loaded.plan.recorded : undefined;
  const isCut = isCutShort(filesOf(deps), scenario);
  if (isCut) deps.stderr.write(`warning: ${printable(scenario)} is not whole: ${CUT_SHORT}\n`);
  // If the file cannot be read, runScenarios says why.
  if (loaded.ok) checkReplayable(scenario, loaded.plan, givenSeed(options, deps));
  const ofCampaign = recorded === undefined ? campaignRunIn(givenSeed(options, deps) ?? '') : undefined;
  if (ofCampaign !== undefined) deps.stderr.write(scenarioSeedNote(scenario, ofCampaign));
  const judged: Judged[] = [];
  const runStatus = await runScenarios(deps, [scenario], options, async (run) => {
    // A run with another seed cannot be compared with the recorded one.
    if (run.result.seed !== recorded?.seed) return run;
    const replay = { ...run, recorded, release: options.release, real: undefined };
    const outcome = await judge(deps, replay);
    judged.push({ replay, outcome });
    return isCut ? run : { ...run, ofOtherSeeds: otherSeedsFinding(replay, outcome) };
  });
  return judged[0] === undefined ? runStatus : print(deps, judged[0], options, isCut);
}

interface Judged {
  readonly replay: Replay;
  readonly outcome: ReplayOutcome;
}

export const judgeAndPrint = async (
  deps: CommandLineDeps,
  replay: Replay,
  options: RunOptions,
): Promise<ExitStatus> => print(deps, { replay, outcome: await judge(deps, replay) }, options, false);

function judge(deps: CommandLineDeps, replay: Replay): Promise<ReplayOutcome> {
  const { scenario } = replay.result;
  return withProgress(deps, `${scenario}  trying other seeds`, (progress) =>
    judgeReplay(replay, deps.interruptSignal(), (seed) =>
      progress.update(() => `${scenario}  seed ${seed} of ${OTHER_SEEDS.length} others`),
    ),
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
  (options.json === true ? deps.stderr : deps.stdout).write(replayText(replay, outcome));
  return status;
}

function checkReplayable(scenario: string, plan: RunPlan, seed: string | undefined): void {
  if (needsProgram(plan))
    throw new UsageError(
      `${scenario} has the faults for a real program; replay the tape beside it, or name the program: ${repeatCommand('hunt', { program: ['COMMAND'] }, option('--repeat', scenario))}`,
    );
  if (plan.recorded?.real !== undefined)
    throw new UsageError(
      `${scenario} is a failure of real servers of ZooKeeper ${plan.recorded.real.zookeeper}; add --real to repeat it, or simulate it with \`run\``,
    );
  if (plan.recorded === undefined && seed === undefined)
    throw new UsageError(
      `${scenario} is not a failure file, so the seed of the run is needed: replay ${scenario} --seed N`,
    );
}

function replayStatus({ result }: Replay, { kind }: ReplayOutcome): ExitStatus {
  switch (kind) {
    case 'reproduced':
    case 'stillBroken':
    case 'brokenWithOtherSeed':
      return ExitStatus.FAILED;
    case 'notReproduced':
    case 'tapeNotReproduced':
    case 'needsCode':
      return ExitStatus.NOT_REPRODUCED;
    case 'interrupted':
      return ExitStatus.INTERRUPTED;
    case 'fixed':
    case 'tapeWithoutFingerprint':
    case 'tapeReproduced':
    case 'tapeOfOtherBuild':
      return result.verdict === 'kept' ? ExitStatus.PASSED : ExitStatus.FAILED;
  }
}
