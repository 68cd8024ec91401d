/**
 * Decides whether a test that has passed could have failed. JavaScript tests, Java tests and campaigns all ask here, so
 * they get the same sabotages and the same verdict. Each of them only knows how to make a run.
 */
import { ABILITY_TO_FAIL } from '../../sim/model/plan/java-clients.ts';
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import { hasFailure, notTested, type PartOutcome } from '../../sim/model/trace/outcome.ts';
import type { Parts } from './control-rules.ts';
import {
  mayNoticeNothing,
  missedLifelike,
  noticesNothing,
  type SabotageBasis,
  type Trial,
  trySabotages,
  unmovedChecks,
} from './sabotages.ts';

export interface Ability {
  /** The sabotages that were tried. Missing if the test can't get any. */
  readonly sabotages?: readonly Trial[];
  /** The test has passed in each of them, so it seems unable to fail. */
  readonly noticesNothing?: true;
}

/** Makes the run of the test that has no added faults, but with these changes. Gives no outcomes if that fails. */
export type Sabotaged = (changes: Partial<RunPlan>) => Promise<Parts>;

export async function abilityToFail(basis: SabotageBasis, plan: RunPlan, make: Sabotaged): Promise<Ability> {
  // A test that passes although a check has failed expects that failure. And no sabotage can edit an encrypted request.
  if (hasFailure(basis.parts) || plan.clients.some(({ java }) => java?.tls)) return {};
  const { busyTimeline: timeline } = basis;
  const sabotages = await trySabotages(basis, (control) => make({ control, ...(timeline && { timeline }) }));
  return { sabotages, ...(noticesNothing(sabotages, basis) && { noticesNothing: true }) };
}

/** Signs that a test can fail, but is too weak. Correct tests can show them too, so they're only warnings. */
export interface Weaknesses {
  /** The checks that no sabotage has made fail. */
  readonly unmoved: readonly string[];
  /** The sabotages that no check has noticed, although ordinary faults can have the same effect. */
  readonly missed: readonly Trial[];
}

export const weaknessesOf = (sabotages: readonly Trial[], { parts, reliance }: SabotageBasis): Weaknesses =>
  mayNoticeNothing(reliance)
    ? { unmoved: [], missed: [] }
    : { unmoved: unmovedChecks(parts, sabotages), missed: missedLifelike(sabotages, reliance) };

const JAVA_ADVICE =
  'Assert in a shared fake or in atEnd what must hold, or use Sim.enter, Sim.once or Sim.within. For a test of progress alone, add Sim.testsProgress()';

/** What a Java test leaves untested if no sabotage has made it fail. A single run calls that `cannotFail`. */
export const inabilityIn = (seen: {
  cannotFail?: boolean;
  noticesNothing?: boolean;
}): readonly PartOutcome[] =>
  seen.cannotFail || seen.noticesNothing
    ? [{ ...ABILITY_TO_FAIL, ...notTested(`the test noticed no sabotage. ${JAVA_ADVICE}`) }]
    : [];
