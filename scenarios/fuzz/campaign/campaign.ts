/**
 * The entry of the engine: `runCampaign`. README.md lists the states of a campaign.
 *
 * The workers draw and simulate the runs. So this process loads the simulator, the generator, the format of scenarios
 * and the queue only on demand, and a campaign starts sooner.
 */
import { pick } from 'es-toolkit/object';
import { availableParallelism } from 'node:os';
import type { UsageError } from '../../io/errors.ts';
import { type Files, FILES } from '../../io/node-files.ts';
import { CannotWrite } from '../../io/whole-file.ts';
import type { CampaignSettings } from '../../stored/journal.ts';
import type { CampaignReport } from '../../stored/report.ts';
import type { CampaignQueue } from '../queue/campaign-queue.ts';
import { CampaignRunner, isCausedByAbort } from './campaign-runner.ts';
import { earlierFiles } from './earlier-files.ts';
import { readEarlierCampaign, type EarlierCampaign } from './earlier-campaign.ts';
import { journalPath, openJournal, type Journal } from './journal.ts';
import { type CampaignCallbacks, type CampaignOptions, type CampaignProgress, isOneOff } from './options.ts';
import { ProcessWorker } from './process-worker.ts';
import { runRegressions } from './regressions.ts';
import type { Regression } from './report.ts';
import { checkSettings, drawsOf, newSettings, resumedSettings } from './settings.ts';
import { addToTotals } from './totals-file.ts';
import type { CampaignWorker } from './worker-jobs.ts';

export interface CampaignResult {
  readonly report: CampaignReport;
  readonly settings: CampaignSettings;
  /**
   * An error that did not prevent the report. It is a UsageError if the queue has brought no results, and CannotWrite
   * if the journal or the file of a run could not be written.
   */
  readonly error: UsageError | CannotWrite | undefined;
}

/**
 * Runs the failures of earlier campaigns again, then many generated plans. Shrinks each new failure and writes it to a
 * file. If `signal` aborts, the report has what was found until then.
 *
 * Throws UsageError, BadInput or CannotWrite if the campaign cannot start. No journal has been replaced by then.
 */
export async function runCampaign(
  options: CampaignOptions,
  signal: AbortSignal,
  callbacks: CampaignCallbacks = {},
): Promise<CampaignResult> {
  const { files = FILES, only, limits, judge } = options;
  const { onNotice = () => undefined } = callbacks;
  const earlier =
    options.resume === true ? readEarlierCampaign(files, journalPath(options), judge, onNotice) : undefined;
  const given = await checkSettings(only === undefined ? options : { ...options, length: { runs: 1 } });
  const settings = earlier
    ? resumedSettings(earlier.settings, given, judge, earlier.isOfOtherBuild)
    : newSettings(given, callbacks.chooseSeed);
  const queue =
    options.queue &&
    (await (
      await import('../queue/campaign-queue.ts')
    ).CampaignQueue.open(options.queue, judge.codeOf(drawsOf(settings)), limits, onNotice));
  try {
    callbacks.onStart?.(settings);
    const journal = isOneOff(options) ? undefined : openJournal(files, options, onNotice);
    if (earlier === undefined) journal?.started(settings);
    else journal?.resumed(settings, earlier.isTorn);
    return await runStarted({ options, callbacks, signal, files, settings, earlier, journal, queue });
  } finally {
    await queue?.close();
  }
}

/** The options, settings and open resources with which a campaign starts. */
export interface CampaignContext {
  readonly options: CampaignOptions;
  readonly callbacks: CampaignCallbacks;
  readonly signal: AbortSignal;
  readonly files: Files;
  readonly settings: CampaignSettings;
  /** The content of the journal, if the campaign is resumed. */
  readonly earlier: EarlierCampaign | undefined;
  readonly journal: Journal | undefined;
  /** Undefined if this machine makes the runs. */
  readonly queue: CampaignQueue | undefined;
}

/** A progress line that is rewritten this often looks fluent. */
const PROGRESS_MS = 100;

/** Runs a campaign that has started. This function owns the workers and the timer of the progress. */
async function runStarted(context: CampaignContext): Promise<CampaignResult> {
  const { options, callbacks, settings, signal, journal, queue } = context;
  const { only, limits, jobs = availableParallelism(), conclude } = options;
  const { createWorker = () => new ProcessWorker(limits) } = options;
  const workers = Array.from({ length: only === undefined ? jobs : 1 }, () => createWorker(limits));
  let progress: (() => CampaignProgress) | undefined;
  const timer = setInterval(() => progress && callbacks.onProgress?.(progress()), PROGRESS_MS);
  try {
    const regressions = await regressionsOf(context, workers, (state) => (progress = () => state));
    const runner = new CampaignRunner(context, regressions);
    progress = () => runner.progress();
    const isFinished = await unlessAborted(signal, () => runner.run(workers).then(() => true));
    await runner.stop();
    journal?.close();
    const found = runner.report(isFinished !== true || queue?.error !== undefined);
    const concluded = conclude === undefined ? found : await unlessAborted(signal, () => conclude(found));
    const report = concluded ?? { ...found, interrupted: true };
    const error = queue?.error ?? runner.writeError ?? journal?.error;
    return error === undefined ? withTotals(context, report) : { report, settings, error };
  } finally {
    clearInterval(timer);
    journal?.close();
    await Promise.all(workers.map((worker) => worker.close()));
  }
}

function withTotals(
  { files, options, settings, journal }: CampaignContext,
  report: CampaignReport,
): CampaignResult {
  const day = new Date().toISOString().slice(0, 'YYYY-MM-DD'.length);
  try {
    const totals = journal && addToTotals(files, journalPath(options), report, day);
    return { report: { ...report, ...(totals && { totals }) }, settings, error: undefined };
  } catch (error) {
    if (error instanceof CannotWrite) return { report, settings, error };
    throw error;
  }
}

/** Runs the failure files of earlier campaigns. They come first, because they need no luck to find their failures. */
async function regressionsOf(
  { options, files, settings, signal, earlier, journal }: CampaignContext,
  [worker]: readonly CampaignWorker[],
  onProgress: (progress: CampaignProgress) => void,
): Promise<readonly Regression[]> {
  if (earlier?.regressions !== undefined) return earlier.regressions;
  if (isOneOff(options) || worker === undefined) return [];
  const regressions = await runRegressions(
    files,
    earlierFiles(files, options),
    { ...settings, ...pick(options, ['judge', 'inputsOf', 'inputFiles', 'edits']), signal },
    async (plan, seed, left) => {
      onProgress({ phase: 'regressions', name: plan.name, seed, left });
      const outcome = await unlessAborted(signal, async () =>
        worker.replay?.({ kind: 'replay', plan, seed, allowsKnown: settings.allowsKnown }),
      );
      return outcome === undefined || (await isCausedByAbort(outcome, signal)) ? undefined : outcome;
    },
  );
  if (!signal.aborted) journal?.regressionsEnded(regressions);
  return regressions;
}

/** Returns undefined as soon as `signal` aborts, without waiting for the work. */
export async function unlessAborted<Result>(
  signal: AbortSignal,
  work: () => Promise<Result>,
): Promise<Result | undefined> {
  if (signal.aborted) return undefined;
  let onAbort = (): void => undefined;
  const aborted = new Promise<undefined>((resolve) => (onAbort = () => resolve(undefined)));
  signal.addEventListener('abort', onAbort);
  try {
    return await Promise.race([work(), aborted]);
  } finally {
    signal.removeEventListener('abort', onAbort);
  }
}
