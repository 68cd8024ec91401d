/** `zabsim/fast-check`: arbitraries that generate runs. */
import { refuseUnknownOptions } from '../../sim/kernel/nearest-word.ts';
import type * as fc from 'fast-check';
import { DRAWN_NAME } from '../../scenarios/fuzz/generator/plan.ts';
import type { ProfileName } from '../../scenarios/fuzz/generator/profiles.ts';
import { type ScenarioRun, scenarios as wholeRuns } from '../../scenarios/fuzz/generator/scenarios.ts';
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import { type Time, toMilliseconds } from '../../sim/user-code/time.ts';
import type { ClientFunction } from '../../sim/user-code/client-function.ts';
import { givenPlan, planAt } from './plans.ts';
import { drawnRuns, runsAround } from './properties/drawn-runs.ts';

/** fast-check 5, with an `assert` that fails a test that doesn't await it. */
export * as fc from './properties/fc.ts';
export type { ScenarioRun } from '../../scenarios/fuzz/generator/scenarios.ts';
export { PROFILES, type ProfileName } from '../../scenarios/fuzz/generator/profiles.ts';

/**
 * Draws whole runs: ensembles, clients and faults. The runs stay inside the fault model, so every broken promise is a
 * defect. They shrink to fewer faults and clients, to three servers, and to a quiet environment.
 */
export const scenarios = (profile?: ProfileName): fc.Arbitrary<ScenarioRun> =>
  drawnRuns(wholeRuns(profile), { name: DRAWN_NAME, clients: {} });

/**
 * Generates and shrinks faults for a scenario with your own clients. The first run of a property has no added faults,
 * and later runs aim their faults at the steps that your code has made. `clients` are the same as for `simulate`.
 * `calm` is the time at the end of `duration` in which no faults are added, so that your code can recover.
 */
export function faultsAround(
  scenario: RunPlan | string,
  clients: Readonly<Record<string, ClientFunction>>,
  { calm = 0, ...others }: { readonly calm?: Time | undefined } = {},
): fc.Arbitrary<ScenarioRun> {
  refuseUnknownOptions('faultsAround', others, ['calm']);
  const plan = typeof scenario === 'string' ? planAt(scenario) : givenPlan(scenario);
  return runsAround(plan, clients, toMilliseconds(calm));
}
