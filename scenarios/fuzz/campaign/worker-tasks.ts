/** The work behind each job of a worker. These functions simulate in the calling process, without any limit. */
import type { PlannedRun, RunPlan } from '../../../sim/plan/plan.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import type { RunResult } from '../../../sim/trace/result.ts';
import { responsibleFor } from '../../history/responsible-defects.ts';
import { BUILD_ID } from '../../io/build-id.ts';
import { runOne, type FuzzOutcome } from '../run-one.ts';
import { shrinkFailure } from '../shrink/failure.ts';
import type { DefectExplanation } from './report.ts';
import {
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
  return { ...runOne('index' in run ? run.index : 0, seed, plan), wallMs: performance.now() - startedMs };
}

/** The harm is that of the whole run, because shrinking removes the clients that the failure does not need. */
export function explainRun({ run, promise }: ExplainJob): DefectExplanation {
  const { plan, seed } = planned(run);
  const { promises } = runSimulation(plan, seed, { slices: false });
  const { harm, meaning } = promises.find(({ name }) => name === promise) ?? {};
  const brokenBy = responsibleFor(promise, plan, seed);
  return { ...(harm && meaning && { harm, meaning }), ...(brokenBy && { brokenBy }) };
}

export function shrinkRun(job: ShrinkJob): ExplainedFailure {
  const [{ promise, defects = [], timeMs }, { plan, seed }] = [job, drawnRun(job)];
  const endMs = performance.now() + timeMs;
  const shrunk = shrinkFailure({ plan, seed, promise, defects, hasTime: () => performance.now() < endMs });
  return { ...unshrunk(plan, runSimulation(shrunk.plan, seed, { slices: false }), promise), ...shrunk };
}

/** The failure of a run as it was drawn. */
export function unshrunk(plan: RunPlan, run: RunResult, promise: string): ExplainedFailure {
  const { promises, faults, version, fingerprint } = run;
  const { rule, evidence = [] } = promises.find(({ name }) => name === promise) ?? {};
  const result = { promises, faults, version, build: BUILD_ID, fingerprint };
  return { plan, drawn: plan, attempts: 0, isMinimal: false, keepsShape: true, evidence, rule, result };
}
