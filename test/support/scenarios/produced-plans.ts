/** The plans that Zabsim derives from other plans, without the runs that usually decide between them. */
import { OTHER_SETTINGS } from '../../../scenarios/explain/experiments/other-settings.ts';
import type { RandomSource } from '../../../scenarios/fuzz/generator/random-source.ts';
import type { FailedRun, Pass } from '../../../scenarios/fuzz/shrink/passes.ts';
import { shrinkPlan } from '../../../scenarios/fuzz/shrink/shrink.ts';
import { knownDefectsOf, repairedPlan, withOnlyDefects } from '../../../scenarios/history/plan-defects.ts';
import { withTimeline } from '../../../sim/model/plan/edit-plan.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';

const ATTEMPTS_PER_PASS = 8;

/**
 * Applies each pass once, in a random order, and returns every step that the shrinker took. Chance decides whether an
 * attempt "still fails". Shrinking can stop after any step, so each of these plans could end up in a failure file.
 */
export function shrinkSteps(start: RunPlan, passes: readonly Pass[], random: RandomSource): RunPlan[] {
  const steps: RunPlan[] = [];
  const share = random.oneOf([0.1, 0.3, 0.6]);
  const courseOf = ({ durationMs, timeline }: RunPlan): FailedRun => ({
    brokenAtMs: random.int(durationMs >> 1, durationMs),
    injected: new Map(random.some(timeline, 0.8).map(({ text }) => [text, []])),
  });
  for (const pass of random.shuffled(passes)) {
    let attempts = 0;
    shrinkPlan({
      plan: steps.at(-1) ?? start,
      passes: [pass],
      fails: (smaller) => random.chance(share) && steps.push(smaller) > 0,
      courseOf,
      hasBudget: () => attempts++ < ATTEMPTS_PER_PASS,
    });
  }
  return steps;
}

/** Every variation of the plan that an experiment may run, under a name for the test's message. */
export const experimentPlans = (plan: RunPlan, random: RandomSource): (readonly [string, RunPlan])[] => [
  ...Object.entries(OTHER_SETTINGS).map(([name, setting]) => {
    const factor = random.oneOf([0.1, 0.5, 2, 8]);
    return [`${name} × ${factor}`, setting.changed(plan, (value) => value * factor)] as const;
  }),
  ['without some defects', retitled(repairedPlan(plan, random.some(knownDefectsOf(plan), 0.5)))],
  ['with only some defects', retitled(withOnlyDefects(plan, random.some(knownDefectsOf(plan), 0.5)))],
];

/**
 * A known exception: when the search for defects changes the release of a `restart`, the fault keeps its old text on
 * purpose. The text keys its random draws, and the rerun must differ only in the defects. Zabsim never saves that plan.
 */
const retitled = (plan: RunPlan): RunPlan => withTimeline(plan, plan.timeline);
