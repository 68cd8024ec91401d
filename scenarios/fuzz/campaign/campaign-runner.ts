import { pick } from 'es-toolkit/object';
import { isRepaired } from '../../../protocol/release/release.ts';
import { isCutShort } from '../../stored/cut-short.ts';
import {
  type Attribution,
  type DefectExplanation,
  type FuzzOutcome,
  explanationIn,
  type SavedFailure,
} from '../../stored/failures.ts';
import type { CampaignReport } from '../../stored/report.ts';
import { asksForNoFaults } from '../generator/run-kinds.ts';
import type { Guide } from './guide.ts';
import { dirname, join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { asError } from '../../../sim/kernel/errors.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { CannotWrite } from '../../io/whole-file.ts';
import { Batches, type PlannedRuns, type RemoteRuns } from './batches.ts';
import type { CampaignContext } from './campaign.ts';
import {
  CampaignTotals,
  groupKey,
  withFurtherReruns,
  runErrorOf,
  type FailureGroup,
  type RunError,
} from './campaign-totals.ts';
import { recordFailure, saveFailure, saveRunError, tokenOf } from './failure-files.ts';
import { type CampaignProgress, failuresFolder } from './options.ts';
import { runsPerSecond, toTenths, type Regression, type ReportedFailure } from './report.ts';
import { drawsOf, profileHashOf } from './settings.ts';
import { indexesOf, runsOfShard } from './shard.ts';
import { notesOf, subjectOf } from './stored-fields.ts';
import type { Draws, ExplainedFailure, CampaignWorker } from './worker-jobs.ts';
import type { CampaignJudge, Judged } from './judge.ts';
import { UsageError } from '../../io/errors.ts';

/**
 * A batch for a worker on this machine takes about this long at most. Sending a batch costs little, and a campaign
 * with a time ends at most one batch late.
 */
const BATCH_MS = 500;

/** Failures that reruns show not to be the patch's fault ("acquitted") go here, so no campaign runs them again. */
const ACQUITTED_FOLDER = 'not-new';

/** Makes the runs of a campaign, shrinks every new failure, and writes it to a file. */
export class CampaignRunner {
  /** The error of the first file that could not be written. */
  writeError: CannotWrite | undefined;
  readonly #context: CampaignContext;
  readonly #regressions: readonly Regression[];
  readonly #totals: CampaignTotals;
  readonly #draws: Draws;
  readonly #judge: CampaignJudge;
  readonly #guide: Guide | undefined;
  readonly #startedMs: number;
  readonly #batches: Batches;
  /** The keys of the groups that have a file or are being shrunk. */
  readonly #handledGroups: Set<string>;
  /** The failures that have a file, by the key of their group. */
  readonly #savedFailures: Map<string, SavedFailure>;
  /** The explanations by group key. A failure has one even without a file, as when the disk is full. */
  readonly #explanations = new Map<string, DefectExplanation>();
  /** The files of runs without a verdict, by run number. */
  readonly #errorFiles = new Map<number, string>();
  /** The errors with which jobs have rejected. The first one ends the campaign. */
  readonly #errors: unknown[] = [];
  #isStopped = false;
  #shrinking = 0;
  /** Ends the wait of `run`, because idle workers may have a job now. */
  #wake: () => void = () => undefined;

  constructor(context: CampaignContext, regressions: readonly Regression[]) {
    const { settings, earlier } = context;
    this.#context = context;
    this.#regressions = regressions;
    this.#draws = drawsOf(settings);
    this.#judge = context.options.judge;
    this.#startedMs = performance.now() - (earlier?.spentMs ?? 0);
    this.#totals = earlier?.totals ?? new CampaignTotals(this.#judge);
    this.#guide = context.options.createGuide?.(this.#draws);
    for (const notes of this.#totals.notes) this.#guide?.learn(notes);
    this.#batches = new Batches(this.#plannedRuns(), earlier?.ended);
    const saved = [
      ...regressions.flatMap((one) =>
        one.state === 'failing' && !this.#isAcquitted(one)
          ? [[groupKey(one), { file: one.file, ...explanationIn(one) }] as const]
          : [],
      ),
      ...(earlier?.saved ?? []),
    ];
    this.#savedFailures = new Map(saved.filter(([, { file }]) => !isCutShort(file)));
    this.#handledGroups = new Set(this.#savedFailures.keys());
  }

  /** Keeps all workers busy until nothing is left to do. If a queue makes the runs, these workers only shrink. */
  async run(workers: readonly CampaignWorker[]): Promise<void> {
    const { queue } = this.#context;
    for (const error of this.#totals.errors) await this.#saveRunError(error);
    // The worker whose job has ended last gets the next job. Its process is warm, and another may not have started.
    const idle = [...workers];
    let jobs = 0;
    const errors = this.#errors;
    const waitFor = (job: Promise<unknown>): void => {
      jobs++;
      void job
        .catch((error: unknown) => errors.push(error))
        .finally(() => {
          jobs--;
          this.#wake();
        });
    };
    if (queue !== undefined) waitFor(queue.makeRuns(this.#remoteRuns()));
    while (errors.length === 0 && queue?.error === undefined) {
      for (let worker = idle[0]; worker !== undefined && !this.#isStopped; worker = idle[0]) {
        const job = this.#shrinkNext(worker) ?? (queue ? undefined : this.#runNext(worker, workers.length));
        if (job === undefined) break;
        const busy = idle.splice(0, 1);
        waitFor(job.then(() => idle.unshift(...busy)));
      }
      if (jobs === 0) return;
      await new Promise<void>((resolve) => (this.#wake = resolve));
    }
    if (errors.length > 0) throw errors[0];
  }

  /** Saves the failures that have no file yet, without shrinking them. Jobs that end later are ignored. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    const unexplained = isRepaired(this.#context.settings.release)
      ? undefined
      : 'the campaign was stopped before Zabsim had looked';
    // A failure with an explanation and no file could not be written. Another attempt would replace that explanation.
    const hasBeenTried = (key: string): boolean =>
      this.#savedFailures.has(key) || this.#explanations.has(key);
    for (const group of this.#failuresToSave)
      if (!hasBeenTried(groupKey(group))) await this.#saveFailure(group, { unexplained });
  }

  progress(): CampaignProgress {
    const { settings } = this.#context;
    const { length } = settings;
    const { runs, errors } = this.#totals;
    return {
      phase: 'runs',
      planned: 'runs' in length ? { runs: runsOfShard(settings, length.runs) } : length,
      runs,
      runsPerSecond: runsPerSecond(runs, this.#elapsedMs / 1000),
      failures: this.#groups.filter((one) => !this.#judge.isExcused(one, settings)).length,
      shrinking: this.#shrinking,
      errors: errors.length,
    };
  }

  report(interrupted: boolean): CampaignReport {
    const { settings, options } = this.#context;
    const { version, build, seed, profile, strategy, release, shard, shardsTakeTurns, length } = settings;
    const { runs, events, virtualMs, coverage, notJudged, tested, errors } = this.#totals;
    const { ignoredRules } = settings.profileContent;
    const profileHash = profileHashOf(profile, settings.profileContent);
    const seconds = this.#elapsedMs / 1000;
    const summary = this.#judge.summarize(settings, this.#totals.notes);
    return {
      version,
      ...(build !== undefined && { build }),
      seed,
      profile,
      ...(profileHash !== undefined && { profileHash }),
      ...(asksForNoFaults(settings.profileContent) && { asksForNoFaults: true }),
      ...(ignoredRules && { ignoredRules }),
      ...(settings.allowsKnown && { allowsKnown: settings.allowsKnown }),
      strategy,
      ...(release !== undefined && { release }),
      ...(this.#guide?.conclude?.(summary) ?? summary),
      ...(tested && { tested }),
      asked: length,
      ...(options.only !== undefined && { only: options.only }),
      ...(shard !== undefined && { shard }),
      ...(shardsTakeTurns && { shardsTakeTurns }),
      interrupted,
      ...(this.#bails && { bailed: true }),
      runs,
      seconds: toTenths(seconds),
      runsPerSecond: runsPerSecond(runs, seconds),
      events,
      virtualMs,
      coverage,
      ...(notJudged && { notJudged }),
      failures: this.#failures.map((group) => this.#reported(group)),
      troubles: errors.map((error) => {
        const file = this.#errorFiles.get(error.index);
        return file === undefined ? error : { ...error, file };
      }),
      remembered: this.#regressions,
    };
  }

  /** Whether `--bail` ends the campaign. Earlier runs still finish, so the result is the same with any workers. */
  get #bails(): boolean {
    if (this.#context.options.bail !== true) return false;
    const isNotFixed = (one: Regression): boolean =>
      one.state === 'troubled' || (one.state === 'failing' && this.#fails(one));
    return (
      this.#firstFailed !== undefined || this.#totals.errors.length > 0 || this.#regressions.some(isNotFixed)
    );
  }

  /** The number of the first run that fails the campaign. */
  get #firstFailed(): number | undefined {
    return this.#groups.find((group) => this.#fails(this.#reported(group)))?.index;
  }

  #fails(failure: Judged): boolean {
    return this.#judge.fails(failure, this.#context.settings);
  }

  #isAcquitted(failure: Judged): boolean {
    return failure.trial !== undefined && !this.#fails(failure);
  }

  get #groups(): readonly FailureGroup[] {
    return withFurtherReruns(this.#totals.failures, (group) => this.#isAcquitted(this.#reported(group)));
  }

  get #failures(): readonly FailureGroup[] {
    const last = (this.#bails ? this.#firstFailed : undefined) ?? Infinity;
    return this.#groups.filter(({ index }) => index <= last);
  }

  get #failuresToSave(): readonly FailureGroup[] {
    const { settings } = this.#context;
    return this.#failures.filter(
      (group) => group.file === undefined && !this.#judge.isExcused(group, settings),
    );
  }

  #reported(group: FailureGroup): ReportedFailure {
    const key = groupKey(group);
    return { ...group, ...this.#explanations.get(key), ...this.#savedFailures.get(key) };
  }

  /** Includes the time before the campaign was resumed. */
  get #elapsedMs(): number {
    return performance.now() - this.#startedMs;
  }

  /** Gives the worker the next batch. Undefined if no run is waiting. */
  #runNext(worker: CampaignWorker, workers: number): Promise<void> | undefined {
    const indexes = this.#batches.dispatch(workers, BATCH_MS);
    return indexes.length === 0 ? undefined : this.#runBatch(worker, indexes);
  }

  async #runBatch(worker: CampaignWorker, indexes: readonly number[]): Promise<void> {
    for await (const outcome of worker.run({ kind: 'run', draws: this.#drawsFor(indexes), indexes })) {
      if (this.#isStopped || (await isCausedByAbort(outcome, this.#context.signal))) return;
      await this.#runEnded(outcome);
    }
    this.#batches.giveBack(indexes);
  }

  readonly #drawsFor = ([index = 0]: readonly number[]): Draws =>
    this.#guide === undefined ? this.#draws : { ...this.#draws, choice: this.#guide.choiceFor(index) };

  #remoteRuns(): RemoteRuns {
    const onOutcomes = async (outcomes: readonly FuzzOutcome[]): Promise<void> => {
      for (const outcome of outcomes) if (!this.#isStopped) await this.#runEnded(outcome);
      this.#wake();
    };
    return { drawsFor: this.#drawsFor, batches: this.#batches, judge: this.#judge, onOutcomes };
  }

  async #runEnded(outcome: FuzzOutcome): Promise<void> {
    if (outcome.isRefused) {
      this.#refuse(outcome);
      return;
    }
    this.#batches.ended(outcome);
    this.#guide?.learn(notesOf(outcome) ?? {});
    // With `only`, the other runs are not recorded. They are made only so that the guide can learn from them.
    if (outcome.index !== (this.#context.options.only ?? outcome.index)) return;
    this.#context.journal?.runEnded(outcome, this.#elapsedMs);
    this.#totals.add(outcome);
    const error = runErrorOf(outcome);
    if (error !== undefined) await this.#saveRunError(error);
  }

  #refuse({ index, error }: FuzzOutcome): void {
    this.#isStopped = true;
    this.#errors.push(new UsageError(`in the run of --seed ${this.#draws.seed} --only ${index}, ${error}`));
  }

  /**
   * Shrinks a new failure once all runs with lower numbers have ended. Until then one of those runs may turn out to be
   * the first of the group, and the file would depend on the speed of the workers. Undefined if no failure is ready.
   */
  #shrinkNext(worker: CampaignWorker): Promise<void> | undefined {
    const group = this.#failuresToSave.find((one) => !this.#handledGroups.has(groupKey(one)));
    if (group === undefined || !this.#batches.haveAllEndedBefore(group.index)) return undefined;
    this.#handledGroups.add(groupKey(group));
    this.#shrinking++;
    return this.#shrink(worker, group).finally(() => this.#shrinking--);
  }

  async #shrink(worker: CampaignWorker, group: FailureGroup): Promise<void> {
    const { options, journal, callbacks } = this.#context;
    const { index, promise, seed } = group;
    const failure = pick(group, ['index', 'promise', 'rule', 'shape', 'origin']);
    const job = { ...failure, draws: this.#drawsFor([index]), timeMs: options.shrinkMs };
    const shrunk: ExplainedFailure | DefectExplanation =
      (await worker.shrink?.({ kind: 'shrink', ...job })) ?? {};
    if (this.#isStopped) return;
    if (shrunk.repeatable === false) this.#explain(group, { repeatable: false });
    const saved = await this.#saveFailure(group, shrunk);
    if (saved === undefined) return;
    // The journal omits a failure that could not be shrunk, so a resumed campaign tries again.
    if ('plan' in shrunk) journal?.failureSaved(group, saved, this.#elapsedMs);
    const subject = this.#judge.subjectWith(group, this.#context.settings);
    const { file, token } = saved;
    callbacks.onNotice?.({ kind: 'failureSaved', promise, seed, file, token, ...subject });
  }

  async #saveFailure(
    group: FailureGroup,
    shrunk: ExplainedFailure | DefectExplanation,
  ): Promise<SavedFailure | undefined> {
    const { settings, options, files, callbacks } = this.#context;
    const { seed, promise, index } = group;
    const file = await this.#save(seed, async () => {
      const plans =
        'plan' in shrunk ? shrunk : { ...shrunk, ...notShrunk(await this.#drawnPlan(index, group)) };
      const failure = {
        ...plans,
        seed,
        promise,
        foundOn: subjectOf(settings),
        foundBy: { ...settings, ...this.#judge.subjectWith(group, settings), index },
      };
      const recorded = await recordFailure(failure, options.edits?.recorded);
      const token = await tokenOf(recorded.plan, options);
      this.#explain(group, { details: recorded.evidence, ...shrunk, ...token });
      const subfolder = this.#isAcquitted({ ...group, ...shrunk }) ? ACQUITTED_FOLDER : '';
      const path = join(failuresFolder(options), subfolder);
      return saveFailure({ files, path, header: callbacks.fileHeader }, failure, recorded);
    });
    if (file === undefined) return undefined;
    const saved = { file, ...this.#explanations.get(groupKey(group)) };
    this.#savedFailures.set(groupKey(group), saved);
    return saved;
  }

  #explain(group: FailureGroup, explanation: DefectExplanation): void {
    this.#explanations.set(groupKey(group), explanationIn(explanation));
  }

  async #saveRunError(error: RunError): Promise<void> {
    const { options, files, callbacks } = this.#context;
    const folder = { files, path: join(dirname(options.failures), 'troubles'), header: callbacks.fileHeader };
    const file = await this.#save(error.seed, async () =>
      saveRunError(folder, error, await this.#drawnPlan(error.index), this.#context.settings),
    );
    if (file !== undefined) this.#errorFiles.set(error.index, file);
  }

  /** If the file cannot be written, the campaign goes on without it. */
  async #save(seed: string, write: () => Promise<string>): Promise<string | undefined> {
    try {
      return await write();
    } catch (error) {
      if (error instanceof CannotWrite) this.writeError ??= error;
      this.#context.callbacks.onNotice?.({ kind: 'runNotSaved', seed, error: asError(error) });
      return undefined;
    }
  }

  /** Workers generate their own plans, so this process loads the generator only to save a run that has gone wrong. */
  async #drawnPlan(index: number, failure: Attribution = {}): Promise<RunPlan> {
    const run = { draws: this.#drawsFor([index]), index };
    return (
      this.#context.options.drawPlan?.(run, failure) ?? (await import('./worker-jobs.ts')).drawnRun(run).plan
    );
  }

  #plannedRuns(): PlannedRuns {
    const { settings, options } = this.#context;
    const { length } = settings;
    const timeLeftMs = (): number =>
      this.#bails ? 0 : 'timeMs' in length ? length.timeMs - this.#elapsedMs : Infinity;
    const { only } = options;
    const guide = this.#guide;
    if (only !== undefined) {
      const indexes = [...indexesOf({}, guide?.needsBelow(only) ?? 0), only];
      return { indexes: indexes.values(), count: indexes.length, timeLeftMs, guide };
    }
    const runs = 'runs' in length ? length.runs : Infinity;
    const count = runs === Infinity ? Infinity : runsOfShard(settings, runs);
    return { indexes: indexesOf(settings, runs), count, timeLeftMs, guide };
  }
}

const notShrunk = (drawn: RunPlan) =>
  ({ plan: drawn, drawn, attempts: 0, isMinimal: false, keepsShape: true }) as const;

/**
 * Whether a run lacks a verdict only because the campaign was aborted: Ctrl-C in a terminal also ends workers that are
 * still starting. Waits one turn of the event loop, so that the signal's handler can abort first.
 */
export async function isCausedByAbort(outcome: FuzzOutcome, signal: AbortSignal): Promise<boolean> {
  if (runErrorOf(outcome) === undefined) return false;
  await setImmediate();
  return signal.aborted;
}
