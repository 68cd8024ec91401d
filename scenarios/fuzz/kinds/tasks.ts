import { messageOf } from '../../../sim/kernel/errors.ts';
import type { PlannedRun, RunPlan } from '../../../sim/model/plan/plan.ts';
import { attached } from '../../../sim/run/repeat.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { failureNamed, failuresIn } from '../../explain/replay/failures.ts';
import type { Attribution, DefectExplanation, FuzzOutcome } from '../../stored/failures.ts';
import { withAllowedDefects } from '../allowed-defects.ts';
import { withoutVerdict } from '../campaign/campaign-totals.ts';
import type { Violated } from '../campaign/process-worker.ts';
import { ShrinkBudget, SIMULATED_WORK, WORK_WITH_JVM } from '../campaign/shrink-budget.ts';
import type { KnownAllowed } from '../campaign/stored-fields.ts';
import {
  allowedIn,
  type ExplainedFailure,
  type ExplainJob,
  type NumberedRun,
  type PrepareJob,
  type ShrinkJob,
} from '../campaign/worker-jobs.ts';
import { meaningOf, unshrunk } from '../campaign/worker-tasks.ts';
import { Coverage } from '../coverage.ts';
import { outcomeOf, type UntimedOutcome } from '../run-one.ts';
import { shrinkFailure } from '../shrink/failure.ts';
import type { Shrunk } from '../shrink/shrink.ts';
import { BUILD_ID } from '../../io/build-id.ts';
import type { CampaignKind, CampaignRun, FailedRun, Thrown, TryJob } from './kind.ts';
import { courseOf } from '../../explain/replay/recording.ts';

/** The file of a known failure is only one more example of its defect, so few runs are spent on shrinking it. */
const ATTEMPTS_IF_KNOWN = 10;

/** The work behind each job of a worker, for every kind of campaign. */
export class Tasks {
  readonly #kind: CampaignKind;
  /** The result of the last generated run. It is kept because this worker usually shrinks that run's failures next. */
  #last: { readonly index: number; readonly result: RunResult; readonly ms: number } | undefined;

  constructor(kind: CampaignKind) {
    this.#kind = kind;
  }

  prepare(job: PrepareJob): unknown {
    return this.#kind.prepare?.(job);
  }

  draw(run: NumberedRun): PlannedRun {
    return this.#kind.draw(run);
  }

  simulate({ plan, seed }: PlannedRun): RunResult {
    const startedMs = performance.now();
    const result = runSimulation(attached(plan, [this.#kind.hostsOf().clients]), seed);
    return { ...result, build: BUILD_ID, wallMs: Math.round((performance.now() - startedMs) * 10) / 10 };
  }

  async makeRun(job: NumberedRun | PlannedRun | TryJob): Promise<FuzzOutcome> {
    const startedMs = performance.now();
    const run = 'plan' in job ? { ...job, index: 0 } : { ...job, ...this.#kind.draw(job) };
    try {
      const outcome =
        'until' in job ? this.#try(job) : this.#withAllowed(await this.#outcomeOf(run), run, allowedIn(job));
      return { ...outcome, wallMs: performance.now() - startedMs };
    } catch (thrown) {
      const { isRefused, ...error }: Thrown = this.#kind.errorOf?.(thrown) ?? {
        kind: 'threw',
        error: messageOf(thrown),
      };
      const outcome = withoutVerdict({ index: run.index, seed: run.seed, ...error }, startedMs);
      return isRefused ? { ...outcome, isRefused } : outcome;
    }
  }

  async explainRun({ run, promise }: ExplainJob): Promise<DefectExplanation> {
    const failed = this.#runAgain('plan' in run ? run : this.#kind.draw(run), { promise });
    if (failed === undefined) return { repeatable: false };
    return this.#explain(failed, failed, this.#kind.keepsLogsIn === 'explain');
  }

  async shrinkRun(job: ShrinkJob): Promise<ExplainedFailure | DefectExplanation> {
    const { index, promise, timeMs } = job;
    const last = index === this.#last?.index ? this.#last : undefined;
    const drawn = this.#kind.draw(job);
    const whole = last ? failedRun(drawn, last.result, promise) : this.#runAgain(drawn, job, timeMs === 0);
    if (whole === undefined) return { repeatable: false };
    const hasLogs = this.#kind.keepsLogsIn === 'shrink';
    const tooLarge = this.#kind.limitBelow?.({ events: whole.result.events, ms: last?.ms ?? 0 }, job);
    const shrunk = tooLarge !== undefined || timeMs === 0 ? undefined : this.#shrink(whole, job);
    const small = shrunk === undefined ? whole : this.#runAgain({ ...whole, plan: shrunk.plan }, job);
    if (small === undefined) return { repeatable: false };
    const result = { ...small.result, promises: failuresIn(small.result) };
    const failure = {
      ...unshrunk(whole.plan, result, promise),
      ...shrunk,
      ...(tooLarge && { shrinkingCut: tooLarge }),
    };
    if (this.#kind.hasTrials === true) return failure;
    return { ...failure, ...(await this.#explain(small, whole, hasLogs && tooLarge === undefined)) };
  }

  async #outcomeOf(run: CampaignRun): Promise<UntimedOutcome> {
    const coverage = new Coverage();
    const { result, ms, ...found } = await this.#kind.run(run, coverage);
    if (run.draws !== undefined && ms !== undefined) this.#last = { index: run.index, result, ms };
    const kind = found.broken.length > 0 ? 'broken' : 'kept';
    const course = run.plan.recorded && { course: courseOf(run.plan, result) };
    return { ...outcomeOf(run.index, run.seed, result, coverage), ...found, ...course, kind };
  }

  #withAllowed(outcome: UntimedOutcome, { plan, seed }: PlannedRun, allowed?: KnownAllowed): UntimedOutcome {
    return withAllowedDefects(outcome, { plan, seed }, allowed, (repaired) => {
      const result = this.#kind.runAgain?.({ plan: repaired, seed }, { slices: false });
      return result !== undefined && failuresIn(result).length === 0;
    });
  }

  #try(job: TryJob): UntimedOutcome {
    const broken = this.#kind.makeTry?.(job);
    return outcomeOf(
      0,
      job.seed,
      { promises: broken ? [broken] : [], events: 0, virtualMs: 0 },
      new Coverage(),
    );
  }

  /** Undefined if the failure does not recur. Only a run that is explained needs `slices` (trace excerpts). */
  #runAgain(run: PlannedRun, { promise, origin }: Violated, slices = true): FailedRun | undefined {
    const result =
      this.#kind.runAgain?.(run, { slices }) ??
      runSimulation(this.#attached(run.plan, origin), run.seed, { slices });
    return failedRun(run, result, promise);
  }

  #shrink(run: FailedRun, job: ShrinkJob): Shrunk & DefectExplanation {
    const { clients, servers } = this.#kind.hostsOf(job.origin);
    const budget = new ShrinkBudget((clients ?? servers) ? WORK_WITH_JVM : SIMULATED_WORK, job.timeMs);
    const shrunk = this.#kind.shrink?.(run, budget) ?? this.#shrinkAll(run, job, budget);
    return { ...shrunk, ...budget.cutOf(shrunk) };
  }

  #shrinkAll({ plan, seed }: FailedRun, { promise, origin }: ShrinkJob, budget: ShrinkBudget): Shrunk {
    let attemptsLeft = origin === 'known' ? ATTEMPTS_IF_KNOWN : Infinity;
    const hasBudget = (): boolean => attemptsLeft-- > 0 && budget.hasBudget();
    const { onRun } = budget;
    const shrunk = shrinkFailure({ plan: this.#attached(plan, origin), seed, promise, hasBudget, onRun });
    return { ...shrunk, plan: { ...shrunk.plan, real: undefined } };
  }

  async #explain(run: FailedRun, whole: FailedRun, hasLogs: boolean): Promise<DefectExplanation> {
    return {
      ...meaningOf(run.failure),
      ...(await this.#kind.explain(run, whole)),
      ...this.#kind.repeat?.(run, hasLogs),
    };
  }

  #attached(plan: RunPlan, origin: Attribution['origin']): RunPlan {
    const { clients, servers } = this.#kind.hostsOf(origin);
    return attached(plan, [clients, servers]);
  }
}

function failedRun({ plan, seed }: PlannedRun, result: RunResult, promise: string): FailedRun | undefined {
  const failure = failureNamed(result, promise);
  return failure && { plan, seed, result, failure };
}
