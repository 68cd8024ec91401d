import type { LockstepHost } from '../../../sim/java-servers/lockstep-host.ts';
import type { RunPlan } from '../../../sim/plan/plan.ts';
import { ProcessWorker } from '../../fuzz/campaign/process-worker.ts';
import type { DefectExplanation } from '../../fuzz/campaign/report.ts';
import type { Around } from '../../fuzz/campaign/stored-fields.ts';
import type { Tested } from '../../fuzz/campaign/tested.ts';
import type {
  ExplainedFailure,
  PlannedRun,
  ShrinkJob,
  WorkerLimits,
} from '../../fuzz/campaign/worker-jobs.ts';
import type { AroundFlags } from '../fuzz-scenario/prepare.ts';
import type { PatchSetup } from '../patch/prepare.ts';
import type { AroundSetup } from './around-scenario.ts';

/** Chooses the kind of campaign, and says where its code is. */
export type WorkerSetup =
  | { readonly real: LockstepHost['forWorkers'] }
  | { readonly patch: PatchSetup }
  | { readonly around: AroundSetup };

/** Node cannot start the sources, so they use the program of the last build. */
const BUILT = import.meta.url.endsWith('.ts') ? '../../../dist' : '../../..';
const PROGRAM = new URL(`${BUILT}/reports/cli/fuzz/campaign-process.js`, import.meta.url);

/** Besides its time, shrinking gets the limit of a run for each of these: the drawn run, the last attempt, the rest. */
const LIMITS_OF_SHRINKING = 3;

/** Has its jobs done by `Tasks` in another process. */
export class KindWorker extends ProcessWorker {
  constructor(limits: WorkerLimits, setup: WorkerSetup) {
    super(limits, undefined, PROGRAM, setup);
  }

  /** If shrinking fails, the drawn run is explained. That also shows whether it repeats. */
  override async shrink(job: ShrinkJob): Promise<ExplainedFailure | DefectExplanation> {
    return (await this.shrinkAlone(job)) ?? this.explain(job, job);
  }

  /** Returns undefined if the job fails. It has no time limit, because its run rewrites each new class. */
  async prepare(plan: RunPlan, given: AroundFlags): Promise<Around | undefined> {
    const reply = await this.reply<Around>(
      { kind: 'prepare', plan: { ...plan, java: undefined }, given },
      Infinity,
    );
    return 'error' in reply ? undefined : reply.result;
  }

  /** Undefined if the run throws or does not end. */
  async test(run: PlannedRun): Promise<Tested | undefined> {
    return (await this.runPlan({ ...run, kind: 'replay' })).tested;
  }

  /** Undefined if one of the runs had no verdict. */
  protected async shrinkAlone(job: ShrinkJob): Promise<ExplainedFailure | DefectExplanation | undefined> {
    const timeoutMs = job.timeMs + LIMITS_OF_SHRINKING * this.limits.timeoutMs;
    const reply = await this.reply<DefectExplanation>(job, timeoutMs);
    return 'error' in reply ? undefined : reply.result;
  }
}
