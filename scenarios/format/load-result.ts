import type { ServerSpec } from '../../protocol/config.ts';
import type { SettingName } from '../../protocol/settings.ts';
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import { BadInput } from '../io/errors.ts';
import { type Problem, sortProblems } from '../io/problem.ts';

export interface LoadedScenario {
  readonly ok: true;
  readonly plan: RunPlan;
  readonly warnings: readonly Problem[];
  /** The files that the scenario extends, directly or not. */
  readonly bases?: readonly string[];
  /** The `otherLines` that the scenario itself adds to its ensemble, without those of a zoo.cfg that it names. */
  readonly addedLines?: string;
  /** The release that the scenario or the image of `--config` names. Without one, the plan has the default release. */
  readonly namedRelease?: string;
  /** The four-letter words that the zoo.cfg in the scenario's own `ensemble.config` allows. */
  readonly fourLetterWords?: readonly string[];
  /** The settings that the scenario or its zoo.cfg sets. Its plan doesn't tell a stated default from an open one. */
  readonly statedSettings?: readonly SettingName[] | undefined;
  /** The top-level keys that the scenario has. Its plan doesn't tell a stated `settling` from the default. */
  readonly keys?: readonly string[];
  /** Only with `firstLeader`: the servers as they were before it swapped two ids. */
  readonly unswapped?: readonly ServerSpec[] | undefined;
}

export type LoadResult =
  | LoadedScenario
  | {
      readonly ok: false;
      readonly problems: readonly Problem[];
      /** The warnings may say what has caused the problems. */
      readonly warnings?: readonly Problem[];
    };

export const refuse = (problems: readonly Problem[], warnings: readonly Problem[] = []): LoadResult => ({
  ok: false,
  problems: sortProblems(problems),
  warnings: sortProblems(warnings),
});

/** Turns the BadInput that `load` throws into a refusal. */
export function orRefusal(load: () => LoadResult): LoadResult {
  try {
    return load();
  } catch (error) {
    if (error instanceof BadInput) return refuse(error.problems, error.warnings);
    throw error;
  }
}
