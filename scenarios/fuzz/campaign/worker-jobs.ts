import { isRepaired } from '../../../protocol/release/release.ts';
import type { Attribution, DefectExplanation, FuzzOutcome } from '../../stored/failures.ts';
import type { Choice } from './guide.ts';
import { planOf } from '../generator/plan.ts';
import type { Profile } from '../generator/profiles.ts';
import { drawRunSpec } from '../generator/run-spec.ts';
import type { StrategyName } from '../strategies.ts';
import type { ShrunkFailure } from '../shrink/failure.ts';
import type { PlannedRun, RunPlan } from '../../../sim/model/plan/plan.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import type { KnownAllowed, SubjectDraws } from './stored-fields.ts';

/** The jobs that a worker can do. They are plain data, because they are sent to another process. */
export type WorkerJob = RunJob | ReplayJob | ExplainJob | ShrinkJob | PrepareJob | SimulateJob | DrawJob;

/** Everything that a worker needs to draw each run of a campaign from its number. */
export interface Draws extends SubjectDraws {
  readonly profile: Profile;
  readonly strategy: StrategyName;
  readonly seed: string;
  readonly release?: string | undefined;
  readonly allowsKnown?: KnownAllowed | undefined;
  /** What the campaign's guide has chosen for the run. With a guide, each batch has only one run. */
  readonly choice?: Choice | undefined;
}

/** A run that the worker draws itself. */
export interface NumberedRun {
  readonly draws: Draws;
  readonly index: number;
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
  /** A time limit that replaces the limit on simulated events. With 0, the run is not shrunk. */
  readonly timeMs?: number | undefined;
  readonly origin?: Attribution['origin'];
}

/** Finds the harm of a broken promise, and the known defects that are responsible for it. */
export interface ExplainJob {
  readonly kind: 'explain';
  readonly run: NumberedRun | PlannedRun;
  readonly promise: string;
}

/** The known defects that a job of runs allows. */
export const allowedIn = (run: NumberedRun | Omit<ReplayJob, 'kind'>): KnownAllowed | undefined =>
  ('draws' in run ? run.draws : run).allowsKnown;

/** Runs the plan of a failure file. */
export interface ReplayJob extends PlannedRun {
  readonly kind: 'replay';
  readonly allowsKnown?: KnownAllowed | undefined;
}

/** Makes a run for `zabsim run`, which needs its whole result. */
interface SimulateJob extends PlannedRun {
  readonly kind: 'simulate';
}

/** Gives the plan and the seed of a run, and does not make it. */
interface DrawJob extends NumberedRun {
  readonly kind: 'draw';
}

/** Decides how faults are added to a user's scenario. That takes a run, which also warms the worker up. */
export interface PrepareJob {
  readonly kind: 'prepare';
  readonly plan: RunPlan;
  readonly given: object;
}

/** The part of a result that a failure file records. */
export type RecordedResult = Pick<RunResult, 'promises' | 'faults' | 'version' | 'build' | 'fingerprint'>;

export interface ExplainedFailure extends ShrunkFailure, DefectExplanation {
  /** The plan before it was shrunk. */
  readonly drawn: RunPlan;
  /** The result of the shrunk plan. The worker supplies it, so that the main process need not load the simulator. */
  readonly result?: RecordedResult;
  /** The rule that the shrunk plan violates. */
  readonly rule?: string | undefined;
}

export interface WorkerLimits {
  /** A run counts as hung after this time on the wall clock. */
  readonly timeoutMs: number;
  /** A run counts as out of memory if it needs a larger heap than this. */
  readonly heapMb: number;
}

/** Does one job at a time. A run that throws or hangs still has an outcome. If a method rejects, the campaign ends. */
export interface FuzzWorker {
  /** Gives each outcome as soon as its run has ended. */
  run(job: RunJob): AsyncIterable<FuzzOutcome>;
  /** If the run still breaks its promise, the outcome also names the responsible defects. */
  replay(job: ReplayJob): Promise<FuzzOutcome>;
  /** Explains the shrunk run. If a smaller run hangs or uses too much memory, it only explains the drawn run. */
  shrink(job: ShrinkJob): Promise<ExplainedFailure | DefectExplanation>;
  /** Ends the worker permanently. A job that is under way ends without a verdict. */
  close(): Promise<void>;
}

/** A worker that cannot repeat its runs neither replays nor shrinks. */
export type CampaignWorker = Pick<FuzzWorker, 'run' | 'close'> & Partial<FuzzWorker>;

/** Generates the plan of a run. Step rules test only Zabsim's model, so by default they are off for other releases. */
export function drawnRun({ draws: { profile, strategy, seed, release }, index }: NumberedRun): PlannedRun {
  const { steps = isRepaired(release) ? 'judged' : 'ignored' } = profile;
  const spec = drawRunSpec({ ...profile, steps }, strategy, seed, index);
  const plan = planOf(spec.draft, spec.seed);
  return { plan: release === undefined ? plan : { ...plan, release }, seed: spec.seed };
}
