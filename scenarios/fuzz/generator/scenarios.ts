import type * as fc from 'fast-check';
import type { PlannedRun } from '../../../sim/model/plan/plan.ts';
import { drafts } from './draft.ts';
import { planOf } from './plan.ts';
import { NO_ADDITIONS, PROFILE, type ProfileName } from './profiles.ts';

export type ScenarioRun = PlannedRun;

/**
 * Runs that stay inside the fault model (see the manual), so every broken promise is a defect. They shrink to fewer
 * faults and clients, to three servers, and to a quiet environment with default settings. The seed never
 * shrinks, so that the rest of the run stays as it was. All runs are `mixed`, because fast-check cannot shrink
 * the others.
 */
export const scenarios = (profile: ProfileName = 'default'): fc.Arbitrary<ScenarioRun> =>
  drafts({ ...PROFILE[profile], ...NO_ADDITIONS }).map((draft) => {
    const seed = String(draft.seed);
    return { plan: planOf(draft, seed), seed };
  });
