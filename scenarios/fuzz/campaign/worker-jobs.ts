import { planOf } from '../generator/plan.ts';
import type { Profile } from '../generator/profiles.ts';
import type { FuzzOutcome } from '../run-one.ts';
import { drawRunSpec } from '../search/search.ts';
import type { StrategyName } from '../search/strategies.ts';
import type { ShrunkFailure } from '../shrink/failure.ts';
import type { RunPlan } from '../../../sim/plan/plan.ts';
import type { RunResult } from '../../../sim/trace/result.ts';
import type { DefectExplanation } from './report.ts';
import type { LockstepClasses } from '../../../sim/real/lockstep-classes.ts';
import { UsageError } from '../../io/errors.ts';
import { fitPlan, MOST_DRAWS } from '../fit-plan.ts';
import type { RealSettings } from './real-settings.ts';
import type { Side } from './standing.ts';

/** The jobs that a worker can do. They are plain data, because they are sent to another process. */
export type WorkerJob = (RunJob | ReplayJob | ExplainJob | ShrinkJob) & {
  readonly servers?: WorkerServers | undefined;
  /** In a campaign with a baseline, only this build does the job. */
  readonly side?: Side | undefined;
};

/** Everything that a worker needs to draw each run of a campaign from its number. */
export interface Draws {
  readonly profile: Profile;
  readonly strategy: StrategyName;
  readonly seed: string;
  readonly release?: string | undefined;
  readonly real?: RealSettings | undefined;
}

/** With these, a worker does its jobs on real servers. Its JVM works below `folder`. */
export interface WorkerServers {
  readonly classes: LockstepClasses;
  readonly baseline?: LockstepClasses | undefined;
  readonly folder: string;
}

/** A run that the worker draws itself. */
export interface NumberedRun {
  readonly draws: Draws;
  readonly index: number;
}

export interface PlannedRun {
  readonly plan: RunPlan;
  readonly seed: string;
}

/** Makes a batch of runs, in this order. The job ends after the first run that does not keep every promise. */
export interface RunJob {
  readonly kind: 'run';
  readonly draws: Draws;
  readonly indexes: readonly number[];
}

/** Makes a run smaller while it still breaks this promise. */
export interface ShrinkJob extends NumberedRun {
  readonly kind: 'shrink';
  readonly promise: string;
  /** The responsible known defects. The worker finds them before it shrinks the run. */
  readonly defects?: readonly string[];
  readonly timeMs: number;
  /** The only build that has failed, if there is a baseline. */
  readonly side?: Side | undefined;
}

/** Finds the harm of a broken promise, and the known defects that are responsible for it. */
export interface ExplainJob {
  readonly kind: 'explain';
  readonly run: NumberedRun | PlannedRun;
  readonly promise: string;
  readonly side?: Side | undefined;
}

/** Runs the plan of a failure file. */
export interface ReplayJob extends PlannedRun {
  readonly kind: 'replay';
}

/** The part of a result that a failure file records. */
export type RecordedResult = Pick<RunResult, 'promises' | 'version' | 'build' | 'fingerprint'>;

export interface ExplainedFailure extends ShrunkFailure, DefectExplanation {
  /** The plan before it was shrunk. */
  readonly drawn: RunPlan;
  /** The worker runs the shrunk plan, because the campaign would have to load the simulator for that. */
  readonly result?: RecordedResult;
  /** The rule that the shrunk plan violates. */
  readonly rule?: string | undefined;
}

export interface WorkerLimits {
  /** A run counts as hung after this real time. */
  readonly timeoutMs: number;
  /** A run counts as out of memory with a larger heap. */
  readonly heapMb: number;
}

/** Does one job at a time, where a run that hangs or uses too much memory does no harm. No method rejects. */
export interface FuzzWorker {
  /** Gives each outcome as soon as its run has ended. */
  run(job: RunJob): AsyncIterable<FuzzOutcome>;
  /** If the run still breaks its promise, the outcome also names the responsible defects. */
  replay(job: ReplayJob): Promise<FuzzOutcome>;
  /** Gives only the explanation if one of the smaller runs hung or used too much memory. */
  shrink(job: ShrinkJob): Promise<ExplainedFailure | DefectExplanation>;
  /** Ends the worker permanently. A job that is under way ends without a verdict. */
  close(): Promise<void>;
}

export function drawnRun({
  draws: { profile, strategy, seed, release, real },
  index,
}: NumberedRun): PlannedRun {
  const spec = drawRunSpec(profile, strategy, seed, index);
  const plan = planOf(spec.draft, spec.seed);
  if (real === undefined)
    return { plan: release === undefined ? plan : { ...plan, release }, seed: spec.seed };
  for (let draw = 0; draw < MOST_DRAWS; draw++) {
    const { draft } = draw === 0 ? spec : drawRunSpec(profile, strategy, spec.seed, draw);
    const fitted = fitPlan(planOf(draft, spec.seed), real.releases, true);
    if (fitted !== undefined) return { plan: fitted, seed: spec.seed };
  }
  throw new UsageError(`--profile: real servers can carry out none of ${MOST_DRAWS} drawn runs`);
}
