import type { ChainLink } from './chain.ts';

/** The known defects that are responsible for a broken promise, and what helps against them in this run. */
export interface BrokenBy {
  /**
   * The issues of the defects. Empty if the same run also breaks the promise without the known defects of the release.
   */
  readonly defects: readonly string[];
  /**
   * Only with several defects. `together`: removing any one of them makes the run keep the promise. `each`: the run
   * keeps the promise only if all of them are removed.
   */
  readonly how?: 'together' | 'each';
  /**
   * The later releases on which the plan was run, oldest first. Only the last one can have kept the promise. Empty if
   * no release can help, and missing if Zabsim has not tried any.
   */
  readonly upgrades?: readonly TriedUpgrade[];
  /** The defects whose workaround applies to this run, if that was examined. `history ISSUE --json` has its text. */
  readonly workarounds?: readonly string[];
  /** The run with the same seed and without the defects, which keeps the promise. Missing if it wasn't made. */
  readonly twin?: Twin;
}

interface Twin {
  /** The value of `--release` that gives this run. Missing if single servers or clients needed a change too. */
  readonly release?: string;
  /** The other promises that the twin breaks. */
  readonly broken: readonly string[];
  readonly steps?: TwinSteps;
}

/** Steps of one server or client in each run, near a point from which it acts differently. One list may be empty. */
export interface TwinSteps {
  /** The time of the first event that differs between the runs. The steps may come later. */
  readonly firstDifferenceMs: number;
  readonly own: readonly ChainLink[];
  readonly twin: readonly ChainLink[];
}

/**
 * `kept`: on this release, `seeds` seeds kept the promise, including the one that had failed, and none broke it.
 * `broken`: `seed` broke `promise`, which is either the original promise or one that the old release had kept.
 * `undecided`: the seed that had failed did not test the promise on this release, or a run ended with an error.
 */
export type TriedUpgrade = {
  readonly release: string;
  /** The value of `--release` that gives these runs. Missing if single servers or clients were upgraded. */
  readonly flag?: string;
} & (
  | { readonly outcome: 'kept'; readonly seeds: number }
  | { readonly outcome: 'broken'; readonly seed: string; readonly promise: string }
  | { readonly outcome: 'undecided' }
);
