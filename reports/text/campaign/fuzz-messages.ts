/** The texts of a campaign besides its report: progress, notices, and the comment at the top of a saved run. */
import { UNNAMED } from '../../../sim/model/plan/plan.ts';
import type { FailureToSave, FileHeader } from '../../../scenarios/fuzz/campaign/failure-files.ts';
import type { CampaignNotice, CampaignProgress } from '../../../scenarios/fuzz/campaign/options.ts';
import { DEFAULT_STRATEGY } from '../../../scenarios/fuzz/strategies.ts';
import { BUILD_ID } from '../../../scenarios/io/build-id.ts';
import type { DefectExplanation } from '../../../scenarios/stored/failures.ts';
import { counted, duration, grouped, listed, sum } from '../../../sim/kernel/numbers.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { printable } from '../layout/display-width.ts';
import { explanationLines } from './fuzz-text.ts';
import {
  buildText,
  type CampaignCode,
  campaignRunIn,
  type CampaignWords,
  fuzzCommand,
  runOfFile,
  serversText,
  codeOf,
  repeatCommand,
} from '../run/reproduce.ts';
import { addedFaultsTexts } from './added-faults-text.ts';

/** `120 of 1,000 runs, 45 runs/s, 1 failure` */
export function progressText(progress: CampaignProgress): string {
  if (progress.phase === 'regressions')
    return printable(
      `earlier failures: ${progress.name === UNNAMED ? 'a run' : progress.name} with the seed ${progress.seed}, ${grouped(progress.left)} more to come`,
    );
  const { planned, runs, runsPerSecond, failures, shrinking, errors } = progress;
  const length =
    'runs' in planned ? `of ${counted(planned.runs, 'run')}` : `runs, ${duration(planned.timeMs)} in all`;
  const speed = `${runsPerSecond < 1 ? runsPerSecond : grouped(Math.round(runsPerSecond))} runs/s`;
  const shrunk = shrinking === 0 ? '' : `, shrinking ${grouped(shrinking)}`;
  const withError = errors === 0 ? '' : `, ${counted(errors, 'run')} with an error`;
  return `${grouped(runs)} ${length}, ${speed}, ${counted(failures, 'failure')}${shrunk}${withError}`;
}

/** One line for standard error. Paths, seeds and the answers of a server cannot control the terminal. */
export const noticeLine = (notice: CampaignNotice, code: CampaignCode = {}): string =>
  `${printable(noticeText(notice, code))}\n`;

function noticeText(notice: CampaignNotice, code: CampaignCode): string {
  switch (notice.kind) {
    case 'otherBuild':
      return `${notice.journal} was written by ${buildText(notice.writer)}. ${keptRunsText(notice.kept, notice.discarded)}.`;
    case 'otherJournal':
      return `Another campaign is running in this folder. To resume this one later, add --resume --journal ${notice.journal}`;
    case 'journalFailed':
      return `cannot write the journal, so --resume will not know what follows: ${notice.error.message}`;
    case 'failureSaved':
      return `Run ${notice.seed} breaks ${notice.promise}: ${repeatCommand('replay', runOfFile(notice.token ?? notice.file, { ...code, real: notice.real }))}`;
    case 'runNotSaved':
      return `cannot save the run ${notice.seed}: ${notice.error.message}`;
    case 'queueLost':
      return `The queue at ${notice.queue} has failed (${notice.reason}). Connecting again.`;
    case 'queueBack':
      return `The queue at ${notice.queue} answers again.`;
    case 'noWorker': {
      const { queue, otherBuilds } = notice;
      const others =
        otherBuilds.length === 0 ? '' : ` The workers of build ${listed(otherBuilds)} would make other runs.`;
      return `Waiting for a worker of build ${BUILD_ID} at ${queue}.${others} Start one with: npx zabsim worker --queue URL`;
    }
    case 'noWorkerWithCode':
      return `Waiting for a worker of build ${BUILD_ID} with the same classes and JDK at ${notice.queue}.${code.real ? ` The campaign runs${serversText(code.real.servers)}.` : ''} Start one with: ${repeatCommand('worker', codeOf(code), ['--queue', 'URL'])}`;
    case 'batchDamaged':
      return `A batch is dispatched again: ${notice.reason}.`;
    case 'jobRefused':
      return 'Refused a job that is not a batch of a campaign.';
  }
}

const keptRunsText = (kept: number, discarded: number): string =>
  discarded === 0
    ? 'Its runs are kept'
    : `${kept} of its ${kept + discarded} runs are kept; the others have an error or no failure file, and are made again`;

/**
 * A note for a seed such as `17/25`, which a report prints for run 25 of the campaign with the seed 17. As the seed of
 * a new campaign or of `run --swarm`, it generates other runs. Undefined for any other seed.
 */
export function runSeedNote(
  seed: string,
  {
    profile = 'default',
    strategy = DEFAULT_STRATEGY,
    release,
    around,
  }: Partial<Omit<CampaignWords, 'seed'>> = {},
): string | undefined {
  const run = campaignRunIn(seed);
  if (run === undefined) return undefined;
  const command = fuzzCommand({ ...run, profile, strategy, release, around });
  return `note: ${printable(seed)} looks like the seed of a run in a campaign, but here it generates other runs. To repeat that run, with the options of its campaign: ${command}\n`;
}

/** Warns that a seed such as `17/25` may come from `fuzz SCENARIO`, whose run needs another command. */
export function scenarioSeedNote(scenario: string, { seed, index }: { seed: string; index: number }): string {
  const command = repeatCommand('fuzz', { scenario, seed }, ['--only', String(index)]);
  return `note: if ${printable(seed)}/${index} is from \`fuzz SCENARIO\`, this is another run. That one needs the scenario and the options of its campaign: ${command}\n`;
}

/** Says what went wrong in a saved run, how it was found, and how to repeat it. */
export const savedRunHeader: FileHeader = (run, path) => {
  if ('failure' in run) return failureHeader(run.failure, run.evidence, path);
  const { seed, error = 'without an error message' } = run.error;
  return [
    (run.real ?? run.around?.classPath ?? run.around?.maven) === undefined
      ? `${run.description} This is a defect of Zabsim, not of ZooKeeper.`
      : run.description,
    ...error.split('\n').map((line) => `  ${line}`),
    '',
    `To repeat this run:    ${repeatCommand('run', runOfFile(path, run, seed))}`,
  ];
};

function failureHeader(failure: FailureToSave, evidence: readonly string[], path: string): readonly string[] {
  const { promise, seed, plan, drawn, foundBy } = failure;
  return [
    foundBy.around
      ? `A run of ${printable(foundBy.around.scenario)} that fails: ${promise}`
      : `A run that breaks a promise of ZooKeeper${plan.steps ? ", or a step rule of Zabsim's model" : ''}: ${promise}`,
    ...evidence.map((line) => `  ${line}`),
    ...addedFaultsTexts(failure),
    ...scenarioTexts(failure),
    ...explanationLines(promise, failure, plan.release),
    '',
    `Found by: ${fuzzCommand({ ...foundBy, ...failure.foundOn })}`,
    `The seed ${JSON.stringify(seed)} drew ${planSizeText(drawn)}.`,
    ...shrinkLines(failure),
    '',
    `To repeat this run:    ${repeatCommand('replay', runOfFile(path, foundBy))}`,
    `To see it as a page:   ${repeatCommand('view', runOfFile(path, foundBy))}`,
    `To see all its events: ${repeatCommand('run', runOfFile(path, foundBy, seed))} --trace`,
  ];
}

export const scenarioTexts = ({ scenarioOf }: DefectExplanation): readonly string[] =>
  scenarioOf === undefined
    ? []
    : [
        printable(
          `The run comes from the scenario of ${scenarioOf.issue}, which the release has repaired: ${scenarioOf.title.replace(/\.$/, '')}.`,
        ),
      ];

const WHY_CUT = {
  time: '--shrink-time was over, so another machine may give another file',
  work: 'its limit of work was reached; with --shrink-time it may get further',
} as const;

function shrinkLines({
  attempts,
  shrinkingCut,
  keepsShape,
  plan,
  promise,
}: FailureToSave): readonly string[] {
  const cut = shrinkingCut === undefined ? [] : [`Shrinking ended early, because ${WHY_CUT[shrinkingCut]}.`];
  if (attempts === 0) return ['It was not shrunk.', ...cut];
  const same = keepsShape ? '' : ', with different evidence, so it may be another defect';
  return [
    `It was shrunk in ${counted(attempts, 'run')} to ${planSizeText(plan)}.`,
    ...cut,
    `It still breaks ${promise}${same}.`,
  ];
}

/** `4 servers, 2 clients with 9 activities, 5 faults, 22.4 s` */
function planSizeText({ ensemble, clients, timeline, durationMs }: RunPlan): string {
  const activities = sum(clients, (client) => client.activities.length);
  const work =
    activities === 0 && clients.some(({ java }) => java)
      ? ''
      : ` with ${counted(activities, 'activity', 'activities')}`;
  return [
    counted(ensemble.servers.length, 'server'),
    clients.length === 0 ? 'no clients' : `${counted(clients.length, 'client')}${work}`,
    counted(timeline.length, 'fault'),
    `${(durationMs / 1000).toFixed(1)} s`,
  ].join(', ');
}
