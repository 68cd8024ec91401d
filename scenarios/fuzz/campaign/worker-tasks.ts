/** The work behind each job of a worker. These functions simulate in the calling process, and never stop a run. */
import type { Meaning } from '../../../sim/model/catalogues/harm.ts';
import type { PlannedRun, RunPlan } from '../../../sim/model/plan/plan.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { rerun } from '../../history/responsible-defects.ts';
import { withDefectsAndAdvice } from '../../history/try-upgrades.ts';
import { BUILD_ID } from '../../io/build-id.ts';
import type { DefectExplanation, FuzzOutcome } from '../../stored/failures.ts';
import { withAllowedDefects } from '../allowed-defects.ts';
import { runOne } from '../run-one.ts';
import { shrinkFailure } from '../shrink/failure.ts';
import { ShrinkBudget, SIMULATED_WORK } from './shrink-budget.ts';
import {
  allowedIn,
  drawnRun,
  type ExplainedFailure,
  type ExplainJob,
  type NumberedRun,
  type ShrinkJob,
} from './worker-jobs.ts';

export const planned = (run: NumberedRun | PlannedRun): PlannedRun => ('plan' in run ? run : drawnRun(run));

/** The time of the outcome includes drawing the plan. The plan of a failure file counts as run 0. */
export function makeRun(run: NumberedRun | PlannedRun): FuzzOutcome {
  const startedMs = performance.now();
  const { plan, seed } = planned(run);
  const outcome = runOne('index' in run ? run.index : 0, seed, plan);
  const passes = (repaired: RunPlan): boolean => runOne(0, seed, repaired).kind === 'kept';
  return {
    ...withAllowedDefects(outcome, { plan, seed }, allowedIn(run), passes),
    wallMs: performance.now() - startedMs,
  };
}

export function explainRun({ run, promise }: ExplainJob): DefectExplanation {
  const { plan, seed } = planned(run);
  const { promises } = runSimulation(plan, seed);
  const advised = withDefectsAndAdvice(promise, { plan, seed, promises }, rerun);
  return { ...meaningOf(advised), ...(advised?.brokenBy && { brokenBy: advised.brokenBy }) };
}

type Told = Partial<Meaning> & Pick<DefectExplanation, 'givenUpBy' | 'goesOnToBreak' | 'chain'>;

export function meaningOf({ harm, meaning, message, givenUpBy, goesOnToBreak, chain }: Told = {}): Told {
  return {
    ...(harm && meaning && { harm, meaning }),
    ...(message !== undefined && { message }),
    ...(givenUpBy && { givenUpBy }),
    ...(goesOnToBreak && { goesOnToBreak }),
    ...(chain && { chain }),
  };
}

/** Shrinks a run. Another job finds the responsible defects, so that an error there cannot lose the shrunk plan. */
export function shrinkRun(job: ShrinkJob): ExplainedFailure {
  const { promise, defects = [] } = job;
  const { plan, seed } = drawnRun(job);
  const budget = new ShrinkBudget(SIMULATED_WORK, job.timeMs);
  const { hasBudget, onRun } = budget;
  const shrunk = shrinkFailure({ plan, seed, promise, defects, hasBudget, onRun });
  const result = runSimulation(shrunk.plan, seed, { slices: false });
  const meaning = meaningOf(result.promises.find(({ name }) => name === promise));
  return { ...unshrunk(plan, result, promise), ...shrunk, ...meaning, ...budget.cutOf(shrunk) };
}

/** Describes the failure of a run that has not been shrunk. */
export function unshrunk(plan: RunPlan, run: RunResult, promise: string): ExplainedFailure {
  const { promises, faults, version, fingerprint } = run;
  const { rule, evidence = [] } = promises.find(({ name }) => name === promise) ?? {};
  const result = { promises, faults, version, build: BUILD_ID, fingerprint };
  return { plan, drawn: plan, attempts: 0, isMinimal: false, keepsShape: true, evidence, rule, result };
}
