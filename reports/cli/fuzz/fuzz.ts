import { pick } from 'es-toolkit/object';
import { JUDGE } from '../../../scenarios/fuzz/kinds/judge.ts';
import { runCampaign } from '../../../scenarios/fuzz/campaign/campaign.ts';
import { releaseOfJournal } from '../../../scenarios/fuzz/campaign/earlier-campaign.ts';
import { journalPath } from '../../../scenarios/fuzz/campaign/journal.ts';
import {
  type CampaignCallbacks,
  type CampaignOptions,
  isOneOff,
} from '../../../scenarios/fuzz/campaign/options.ts';
import type { Shard } from '../../../scenarios/fuzz/campaign/shard.ts';
import type { KnownAllowed } from '../../../scenarios/fuzz/campaign/stored-fields.ts';
import { UsageError } from '../../../scenarios/io/errors.ts';
import { FILES } from '../../../scenarios/io/node-files.ts';
import type { CampaignReport } from '../../../scenarios/stored/report.ts';
import { noticeLine, progressText, runSeedNote, savedRunHeader } from '../../text/campaign/fuzz-messages.ts';
import { checkFolder, checkReplaceable } from '../created-files.ts';
import type { CommandLineDeps } from '../deps.ts';
import type { ExitStatus } from '../exit-status.ts';
import { DEFAULT_FAILURES } from '../../../scenarios/io/files.ts';
import { durationMs, flagOf, workerLimits } from '../option-values.ts';
import { showProgress, type Progress } from '../progress.ts';
import { chooseSeeds, givenSeed } from '../seeds.ts';
import { shardOfJob, type AutoShard } from './ci-shard.ts';
import { DEFAULT_QUEUE_TIMEOUT } from './command-options.ts';
import { lateInterrupt } from './late-interrupt.ts';
import { checkPaths, openReports, publish, type PublishOptions, type ReportFiles } from './publish.ts';
import { queueAddress } from './queue-option.ts';

/** The flags that are options of the campaign as they are. */
const PASSED_ON = [
  'seed',
  'only',
  'bail',
  'jobs',
  'profile',
  'strategy',
  'release',
  'failures',
  'resume',
  'journal',
] as const;

/** The flags of `zabsim fuzz`. Times are in ms. */
export interface FuzzFlags extends PublishOptions, Pick<CampaignOptions, (typeof PASSED_ON)[number]> {
  readonly runs?: number;
  readonly time?: number;
  readonly shard?: Shard | AutoShard;
  readonly config?: string;
  readonly calm?: number;
  readonly oneAtATime?: boolean;
  readonly controls?: boolean;
  readonly allowKnown?: KnownAllowed;
  readonly shrinkTime?: number;
  readonly runTimeout?: number;
  readonly runMemory: number;
  /** The URL, or true if the URL is in ZABSIM_QUEUE. */
  readonly queue?: string | true;
  readonly queueTimeout?: number;
  /** Not a flag: loading the scenario gave a warning. */
  readonly hasWarnings?: boolean | undefined;
}

/** `zabsim fuzz`: runs the failures of earlier campaigns again, then many new plans, and reports what was found. */
export async function fuzz(
  deps: CommandLineDeps,
  scenario: string | undefined,
  given: FuzzFlags,
): Promise<ExitStatus> {
  const flags = 'allowKnown' in given ? (await import('./known-defects.ts')).withKnownIds(given) : given;
  checkFlags(scenario, flags);
  if (scenario === undefined) return fuzzOn({}, deps, flags);
  const { loadRun } = await import('../load.ts');
  const { withFuzzedScenario } = await import('./fuzzed-scenario.ts');
  const options = campaignOptions(deps, flags, false);
  const resumed = flags.resume === true ? releaseOfJournal(journalPath(options), options.judge) : undefined;
  // The seed does not matter here, because a scenario has the same plan for every seed.
  const run = await loadRun(deps, scenario, { ...flags, seed: '', release: flags.release ?? resumed });
  const { hasWarnings } = run.source;
  return withFuzzedScenario(deps, run, flags, (options) => fuzzOn(options, deps, { ...flags, hasWarnings }));
}

const ONLY_WITH_SCENARIO = ['classPath', 'maven', 'config', 'calm', 'oneAtATime'];
const ONLY_WITHOUT_SCENARIO = ['profile', 'strategy', 'baseline', 'rounds', 'realTime'];

export function checkFlags(scenario: string | undefined, flags: FuzzFlags): void {
  const [names, verb] =
    scenario === undefined ? [ONLY_WITH_SCENARIO, 'can only'] : [ONLY_WITHOUT_SCENARIO, 'cannot'];
  const stray = names.find((name) => name in flags);
  if (stray !== undefined) throw new UsageError(`${flagOf(stray)} ${verb} be used with a scenario`);
  if (flags.queueTimeout !== undefined && flags.queue === undefined)
    throw new UsageError('--queue-timeout can only be used with --queue');
  if (flags.controls === false && flags.java === undefined)
    throw new UsageError(
      '--no-controls needs --class-path or --maven, because only Java clients get control runs',
    );
}

export async function fuzzOn(
  servers: Partial<CampaignOptions>,
  deps: CommandLineDeps,
  flags: FuzzFlags,
  afterReport?: (report: CampaignReport) => Promise<void>,
): Promise<ExitStatus> {
  const options = { ...campaignOptions(deps, flags, servers.real !== undefined), ...servers };
  checkFiles(flags, options);
  const progress = showProgress(deps);
  const interrupt = lateInterrupt(deps);
  let reports: ReportFiles = {};
  const { report, settings, error } = await runCampaign(options, interrupt.signal, {
    ...printingCallbacks(deps, options, progress),
    onStart(started) {
      const note = flags.resume === true ? undefined : runSeedNote(started.seed, started);
      if (note !== undefined) deps.stderr.write(note);
      reports = openReports(flags);
      checkFailuresFolder(flags.failures);
      interrupt.listen();
    },
  }).finally(() => progress.clear());
  const found = { ...report, ...(flags.hasWarnings === true && ({ hasWarnings: true } as const)) };
  const status = await publish(deps, found, flags, reports, async (judged) =>
    (await import('./campaign-page.ts')).campaignPage(deps, judged, {
      ...flags,
      command: 'zabsim fuzz',
      profile: settings.profileContent,
    }),
  );
  // Throw only after the report. The error then sets the exit status, and is printed again hours after its notice.
  if (error !== undefined) throw error;
  await afterReport?.(report);
  return status;
}

export function campaignOptions(deps: CommandLineDeps, flags: FuzzFlags, isReal: boolean): CampaignOptions {
  const { runs, time, queue, queueTimeout = durationMs(DEFAULT_QUEUE_TIMEOUT) } = flags;
  return {
    ...pick(flags, PASSED_ON),
    allowsKnown: isReal ? undefined : flags.allowKnown,
    judge: flags.addon?.judge ?? JUDGE,
    inputFiles: deps.inputFiles,
    shard: shardOption(deps, flags),
    length: time !== undefined ? { timeMs: time } : runs !== undefined ? { runs } : undefined,
    shrinkMs: flags.shrinkTime,
    limits: workerLimits(flags, isReal),
    queue:
      queue === undefined ? undefined : { address: queueAddress(queue, deps.env), timeoutMs: queueTimeout },
  };
}

/** Reads the shard of `--shard auto` from the environment. */
function shardOption(deps: CommandLineDeps, flags: FuzzFlags): Shard | undefined {
  if (flags.shard?.part !== 'auto') return flags.shard;
  const shard = shardOfJob(flags.shard, deps.env);
  if (shard.of > 1 && flags.resume !== true && givenSeed(flags, deps) === undefined)
    throw new UsageError(
      '--shard: each shard would choose a seed of its own; give all of them the same --seed',
    );
  return shard;
}

const printingCallbacks = (
  deps: CommandLineDeps,
  { queue, around, real }: CampaignOptions,
  progress: Progress,
): CampaignCallbacks => ({
  chooseSeed: () => chooseSeeds({}, deps).at(0),
  onProgress: (state) => progress.update(() => progressText(state)),
  onNotice(notice) {
    // Only a campaign with `--queue` prints each failure at once, because its report may be hours away.
    if (notice.kind === 'failureSaved' && queue === undefined) return;
    progress.clear();
    deps.stderr.write(noticeLine(notice, { around, real }));
  },
  fileHeader: savedRunHeader,
});

/** Throws UsageError if a report or the journal would replace a file of the user, or each other. */
function checkFiles(flags: FuzzFlags, options: CampaignOptions): void {
  const journal = isOneOff(options) ? undefined : journalPath(options);
  checkPaths(flags, journal);
  if (journal !== undefined && flags.resume !== true) checkReplaceable({ path: journal, kind: 'journal' });
}

/** Checks that the folder is writable, unless it has files and may be read-only on purpose, or is the default. */
function checkFailuresFolder(folder: string): void {
  if (folder !== DEFAULT_FAILURES && FILES.list(folder).length === 0) checkFolder(folder);
}
