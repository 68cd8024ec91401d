/** `--allow-known` on simulated servers. A failed run is excused only if it passes without the allowed defects. */
import { chunk } from 'es-toolkit/array';
import type { PlannedRun, RunPlan } from '../../sim/model/plan/plan.ts';
import { knownDefectsOf, repairedPlan } from '../history/plan-defects.ts';
import { responsibleFor } from '../history/responsible-defects.ts';
import type { FuzzOutcome } from '../stored/failures.ts';
import type { KnownAllowed } from './campaign/stored-fields.ts';
import { allowedPoint } from './coverage-points.ts';

type Judged = Pick<FuzzOutcome, 'broken' | 'coverage'>;

/** Marks the failures of an excused run as `known`, and counts the run for each of its defects. */
export function withAllowedDefects<Outcome extends Judged>(
  outcome: Outcome,
  { plan, seed }: PlannedRun,
  allowed: KnownAllowed | undefined,
  passes: (plan: RunPlan) => boolean,
): Outcome {
  if (allowed === undefined || outcome.broken.length === 0) return outcome;
  const suspects = knownDefectsOf(plan).filter((id) => allowed === true || allowed.includes(id));
  const passesWithout = (defects: readonly string[]): boolean => passes(repairedPlan(plan, defects));
  if (suspects.length === 0 || !passesWithout(suspects)) return outcome;
  const enough = enoughOf(suspects, (kept) => !passesWithout(suspects.filter((id) => !kept.includes(id))));
  // Several are often left only because each shifts the timing. The search of the report tells which one is to blame.
  const promise = enough.length > 1 && plan.java === undefined ? outcome.broken[0]?.promise : undefined;
  const blamed = promise === undefined ? [] : (responsibleFor(promise, plan, seed)?.defects ?? []);
  const defects = blamed.length > 0 && blamed.every((id) => suspects.includes(id)) ? blamed : enough;
  return {
    ...outcome,
    broken: outcome.broken.map((one) => ({ ...one, origin: 'known', defects })),
    coverage: { ...outcome.coverage, ...Object.fromEntries(defects.map((id) => [allowedPoint(id), 1])) },
  };
}

/**
 * The few defects with which the run still fails, found by halving. A run that fails proves that it does not need the
 * others, whereas any repair may let a run pass by chance.
 */
function enoughOf(
  defects: readonly string[],
  failsWith: (kept: readonly string[]) => boolean,
): readonly string[] {
  let kept = defects;
  for (let size = Math.ceil(defects.length / 2); kept.length > 1; size = Math.ceil(size / 2)) {
    for (const part of chunk(kept, size)) {
      const fewer = kept.filter((id) => !part.includes(id));
      if (fewer.length > 0 && failsWith(fewer)) kept = fewer;
    }
    if (size === 1) break;
  }
  return kept;
}
