import type { Choice } from './guide.ts';
import { planOf } from '../generator/plan.ts';
import type { Profile } from '../generator/profiles.ts';
import type { FuzzOutcome } from '../run-one.ts';
import { drawRunSpec } from '../generator/run-spec.ts';
import type { StrategyName } from '../strategies.ts';
import type { ShrunkFailure } from '../shrink/failure.ts';
import type { RunPlan } from '../../../sim/plan/plan.ts';
import type { RunResult } from '../../../sim/trace/result.ts';
import type { DefectExplanation } from './report.ts';
import type { Attribution, Target } from './judge.ts';
import type { AroundDraws, AroundFlags } from './around.ts';

/** The jobs that a worker can do. They are plain data, because they are sent to another process. */
export type WorkerJob = RunJob | ReplayJob | ExplainJob | ShrinkJob | PrepareJob;

/** Everything that a worker needs to draw each run of a campaign from its number. */
export interface Draws {
  readonly profile: Profile;
  readonly strategy: StrategyName;
  readonly seed: string;
  readonly release?: string | undefined;
  readonly real?: Target | undefined;
  readonly around?: AroundDraws | undefined;
  /** Only with a guide. A batch then has one run. */
  readonly choice?: Choice | undefined;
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
  readonly rule?: string | undefined;
  readonly shape?: string;
  /** The responsible known defects. The worker finds them before it shrinks the run. */
  readonly defects?: readonly string[];
  readonly timeMs: number;
  readonly origin?: Attribution['origin'];
}

/** Finds the harm of a broken promise, and the known defects that are responsible for it. */
export interface ExplainJob {
  readonly kind: 'explain';
  readonly run: NumberedRun | PlannedRun;
  readonly promise: string;
  readonly origin?: Attribution['origin'];
}

/** Runs the plan of a failure file. */
export interface ReplayJob extends PlannedRun {
  readonly kind: 'replay';
  /** Only in a trial: the build that makes the run, its round, and the promise at whose failure it ends. */
  readonly origin?: Attribution['origin'];
  readonly round?: number;
  readonly until?: string;
}

/** Decides how faults are drawn around a scenario. That takes a run, which warms the worker up for the campaign. */
export interface PrepareJob {
  readonly kind: 'prepare';
  readonly plan: RunPlan;
  readonly given: AroundFlags;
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

/** Does one job at a time. A run that goes wrong has an outcome; a method that rejects ends the campaign. */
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

/** A worker that cannot repeat its runs neither replays nor shrinks. */
export type CampaignWorker = Pick<FuzzWorker, 'run' | 'close'> & Partial<FuzzWorker>;

export function drawnRun({ draws: { profile, strategy, seed, release }, index }: NumberedRun): PlannedRun {
  const spec = drawRunSpec(profile, strategy, seed, index);
  const plan = planOf(spec.draft, spec.seed);
  return { plan: release === undefined ? plan : { ...plan, release }, seed: spec.seed };
}
