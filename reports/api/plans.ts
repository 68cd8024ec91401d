/** Plans leave the API through `planAt`, and enter it through `givenPlan`. */
import { writeScenario as writePlan } from '../../scenarios/format/scenario.ts';
import { restoredPlan } from '../../scenarios/stored/plan.ts';
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import { namedPlan } from './loaded-plan.ts';
import { SERVER_KINDS } from '../page/addons.ts';

/**
 * Reads the plan of a scenario file, a variant such as `a.yaml@timeouts=short`, or a built-in scenario. `config` is the
 * path of a zoo.cfg whose ensemble replaces the scenario's. Throws ScenarioError with all mistakes.
 */
export function planAt(nameOrPath: string, config?: string): RunPlan {
  return namedPlan(nameOrPath, { config });
}

/** Accepts a plan of any release, also one that was read from JSON. Throws ScenarioError for anything else. */
export function givenPlan(plan: RunPlan): RunPlan {
  const restored = restoredPlan(plan);
  return plan.real === undefined ? restored : { ...restored, real: { ...plan.real, kind: SERVER_KINDS[0] } };
}

/** Writes a plan as a scenario file that gives the same runs. `header` becomes a comment at the top. */
export const writeScenario = (plan: RunPlan, header?: string): string => writePlan(givenPlan(plan), header);
