/** `--allow-known` on simulated servers. A failed run is excused only if it passes without the allowed defects. */
import { chunk, difference, intersection, without } from 'es-toolkit/array';
import { memoize } from 'es-toolkit/function';
import type { PlannedRun, RunPlan } from '../../sim/model/plan/plan.ts';
import { knownDefectsOf, repairedPlan } from '../history/plan-defects.ts';
import { responsibleFor } from '../history/responsible-defects.ts';
import type { FuzzOutcome } from '../stored/failures.ts';
import type { KnownAllowed } from './campaign/stored-fields.ts';
import { allowedPoint } from './coverage-points.ts';

type Judged = Pick<FuzzOutcome, 'broken' | 'coverage'>;

type PassesWithout = (defects: readonly string[]) => boolean;

/**
 * Marks the failures of an excused run as `known`, and counts the run under each value of `--allow-known` that excuses
 * it. That's one id, or a list such as `A,B` if the run passes only without both.
 */
export function withAllowedDefects<Outcome extends Judged>(
  outcome: Outcome,
  run: PlannedRun,
  allowed: KnownAllowed | undefined,
  passes: (plan: RunPlan) => boolean,
): Outcome {
  const [first] = outcome.broken;
  if (allowed === undefined || first === undefined) return outcome;
  const suspects = knownDefectsOf(run.plan).filter((id) => allowed === true || allowed.includes(id));
  const passesWithout = memoize((defects: readonly string[]) => passes(repairedPlan(run.plan, defects)), {
    getCacheKey: (defects) => intersection(suspects, defects).join(),
  });
  if (suspects.length === 0 || !passesWithout(suspects)) return outcome;
  const blamed = blamedAmong(suspects, run, first.promise, passesWithout);
  const alone = blamed.filter((id) => passesWithout([id]));
  const excuses = alone.length > 0 ? alone.map((id) => [id]) : [allNeeded(blamed, suspects, passesWithout)];
  const points = excuses.map((ids) => [allowedPoint(ids), 1] as const);
  return {
    ...outcome,
    broken: outcome.broken.map((one) => ({ ...one, origin: 'known', defects: excuses.flat() })),
    coverage: { ...outcome.coverage, ...Object.fromEntries(points) },
  };
}

/** Suspects that are enough to make the run fail. Others may be enough too. */
function blamedAmong(
  suspects: readonly string[],
  { plan, seed }: PlannedRun,
  promise: string,
  passesWithout: PassesWithout,
): readonly string[] {
  const enough = enoughOf(suspects, (kept) => !passesWithout(difference(suspects, kept)));
  if (enough.length === 1 || plan.java !== undefined) return enough;
  // Several defects often remain only because each shifts the timing. `responsibleFor` finds the real culprit.
  const blamed = responsibleFor(promise, plan, seed)?.defects ?? [];
  return blamed.length > 0 && blamed.every((id) => suspects.includes(id)) ? blamed : enough;
}

/** Adds suspects to `blamed` until the run passes without them all, and then drops those that made no difference. */
function allNeeded(
  blamed: readonly string[],
  suspects: readonly string[],
  passesWithout: PassesWithout,
): readonly string[] {
  let found = blamed;
  while (!passesWithout(found)) {
    const more = enoughOf(difference(suspects, found), (kept) => !passesWithout(difference(suspects, kept)));
    found = [...found, ...more];
  }
  for (const id of found)
    if (found.length > 1 && passesWithout(without(found, id))) found = without(found, id);
  return intersection(suspects, found);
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
