/** Apart from plans.ts, whose declarations users get: those of the loader need packages that users lack. */
import { editPlan } from '../../scenarios/format/edit-plan.ts';
import { type Overrides, overrideEdits } from '../../scenarios/format/edits.ts';
import { type LoadResult, orRefusal, refuse } from '../../scenarios/format/load-result.ts';
import { parseVariantName } from '../../scenarios/format/variant-name.ts';
import { ScenarioError } from '../../scenarios/io/errors.ts';
import { DISK } from '../../scenarios/io/files.ts';
import { canonicalPath } from '../../scenarios/io/whole-file.ts';
import { loadVariant } from '../../scenarios/load/load-variant.ts';
import { onlyVariant } from '../../scenarios/load/one-variant.ts';
import { inputOfRun } from '../../scenarios/load/trial-input.ts';
import type { TrialInput } from '../../scenarios/explain/experiments/input.ts';
import type { RunResult } from '../../sim/model/trace/result.ts';
import { storablePlan } from '../../scenarios/stored/plan.ts';
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import { problemsText } from '../text/commands/problem-text.ts';
import { ENSEMBLE_READERS } from './addons.ts';

const FILES = { ...DISK, readers: ENSEMBLE_READERS };

/** Throws ScenarioError with all mistakes if there is no plan. */
export function loadedPlan(loaded: LoadResult): RunPlan {
  if (loaded.ok) return loaded.plan;
  throw new ScenarioError(problemsText(loaded.problems).trimEnd(), loaded.problems);
}

/** The canonical paths of the files that this process has loaded plans from. A failure file must not replace them. */
export const LOADED_FILES = new Set<string>();

/** Loads a scenario or one of its variants. A scenario with several variants is refused, since a test runs one plan. */
export function namedPlan(word: string, overrides: Overrides): RunPlan {
  LOADED_FILES.add(canonicalPath(word));
  const loaded = orRefusal(() => {
    const { variant, untested } = onlyVariant(parseVariantName(word, FILES), FILES);
    return untested === undefined
      ? loadVariant(variant, FILES, overrideEdits(overrides))
      : refuse([untested]);
  });
  return storablePlan(loadedPlan(loaded));
}

/** The scenario of this run, for trials to edit. */
export const trialInputOf = (result: RunResult): TrialInput | undefined => inputOfRun(result, FILES);

/** Applies the option `release` to a plan that the test passed in. */
export const withOverrides = (plan: RunPlan, overrides: Overrides): RunPlan =>
  loadedPlan({ warnings: [], ...editPlan(plan, overrideEdits(overrides)) });
