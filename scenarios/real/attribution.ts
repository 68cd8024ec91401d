/** Gives each broken promise of a run on real servers its origin. */
import { getOrAdd } from '../../sim/kernel/get-or-add.ts';
import type { RunPlan } from '../../sim/plan/plan.ts';
import { JudgedRun } from '../../sim/run/judged-run.ts';
import { type BrokenBy, isBroken, type PromiseResult, type RunResult } from '../../sim/trace/result.ts';
import type { Observation } from '../compare/observation.ts';
import { type BrokenPromise, brokenPromiseOf } from '../fuzz/run-one.ts';
import { knownDefectsOf, responsibleFor, withOnlyDefects } from '../history/responsible-defects.ts';
import { OTHER_SEEDS } from '../replay/other-seeds.ts';
import { brokenInOrder } from './suspects.ts';

const violates = ({ promises }: RunResult, { name, rule }: PromiseResult): boolean =>
  promises.some((one) => isBroken(one) && one.name === name && one.rule === rule);

/**
 * Shortens `rule(learner, reason=…)` to `rule(learner`. Real servers word their reasons differently, so the values in a
 * shape cannot be compared.
 */
const outlineOf = ({ shape = '' }: PromiseResult): string => shape.replace(/(\(|, )\w+=.*|\)$/s, '');

const failsAlike = ({ promises }: RunResult, broken: PromiseResult): boolean =>
  promises.some((one) => isBroken(one) && outlineOf(one) === outlineOf(broken));

/** Whether simulated runs have each failure of the real run, up to the first that has done harm. */
export function isShown(result: RunResult, simulated: readonly Observation[]): boolean {
  const all = brokenInOrder(result);
  const harmful = all.findIndex(({ harm }) => harm !== 'none');
  return all
    .slice(0, harmful < 0 ? all.length : harmful + 1)
    .every((broken) => simulated.some((run) => failsAlike(run.result, broken)));
}

/** A run with more events never settles, and costs a hundred times as much as one that does. */
const STUCK_EVENTS = 50_000;

const simulatorViolates = (plan: RunPlan, seed: string, promise: string, rule = ''): boolean =>
  new JudgedRun(plan, seed).runUntilBroken(promise)?.rule === rule;

/** `responsibleFor` repairs one defect after the other, and most of these runs would be stuck again. */
function defectsIn(
  plan: RunPlan,
  { seed, events }: RunResult,
  { name, rule }: PromiseResult,
): readonly string[] {
  const candidates = events > STUCK_EVENTS ? knownDefectsOf(plan) : [];
  const alone = candidates.find((defect) =>
    simulatorViolates(withOnlyDefects(plan, [defect]), seed, name, rule),
  );
  return alone === undefined ? (responsibleFor(name, plan, seed)?.defects ?? []) : [alone];
}

/** The search for the defects takes many runs, so a process makes it once for each shape. */
const DEFECTS = new Map<string | undefined, readonly string[]>();

/**
 * A failure is known if known defects make a simulated run of the plan fail in the same way. If it has done harm, it
 * also explains the later failures of its run.
 */
export function besideSimulator(
  plan: RunPlan,
  result: RunResult,
  simulated: readonly Observation[],
): readonly BrokenPromise[] {
  const defectsOf = (broken: PromiseResult): readonly string[] => {
    const same = simulated.find((run) => failsAlike(run.result, broken))?.result;
    if (same === undefined) return [];
    const defects = DEFECTS.get(broken.shape) ?? defectsIn(plan, same, broken);
    return defects.length === 0 ? [] : getOrAdd(DEFECTS, broken.shape, () => defects);
  };
  let earlier: readonly string[] = [];
  return brokenInOrder(result).map((broken) => {
    const defects = earlier.length > 0 ? earlier : defectsOf(broken);
    if (broken.harm !== 'none') earlier = defects;
    return { ...brokenPromiseOf(broken), ...(defects.length > 0 && { origin: 'known', defects }) };
  });
}

/** A shrunk plan is quick to simulate, so it gets enough seeds for races that the comparison of its run has missed. */
export function simulatedCause(
  plan: RunPlan,
  promise: string,
  rule: string | undefined,
): BrokenBy | undefined {
  const seed = OTHER_SEEDS.find((one) => simulatorViolates(plan, one, promise, rule));
  return seed === undefined ? undefined : responsibleFor(promise, plan, seed);
}

/** Of the failures that only one build has, the first is enough. The others are mostly its consequences. */
export function besideBaseline(patch: RunResult, baseline: RunResult): readonly BrokenPromise[] {
  const firstOnlyIn = (own: RunResult, other: RunResult): readonly PromiseResult[] =>
    brokenInOrder(own)
      .filter((broken) => !violates(other, broken))
      .slice(0, 1);
  const byOrigin = [
    ['patch', firstOnlyIn(patch, baseline)],
    ['baseline', firstOnlyIn(baseline, patch)],
    ['both', brokenInOrder(patch).filter((broken) => violates(baseline, broken))],
  ] as const;
  return byOrigin.flatMap(([origin, all]) => all.map((broken) => ({ ...brokenPromiseOf(broken), origin })));
}
