import { behavioursWith, settingFor, versionsWith } from '../../protocol/release/release.ts';
import type { HistoryPlan, RunPlan } from '../../sim/model/plan/plan.ts';
import { isBroken, type RunResult } from '../../sim/model/trace/result.ts';

/** A defect of older ZooKeeper releases that a scenario of the library shows. */
export interface KnownDefect extends Omit<HistoryPlan, 'issue' | 'breaks'> {
  /** The issue, which is also the name of the scenario: `ZOOKEEPER-1419`. */
  readonly id: string;
  /** The promise that is broken by the defect. */
  readonly promise: string;
  /** Every version that has the defect, oldest first. */
  readonly versions: readonly string[];
  /** What servers or clients do wrong, one sentence per behaviour. */
  readonly does: readonly string[];
  /** Set if these versions have the defect only with this setting. */
  readonly onlyWith?: string | undefined;
  readonly plan: RunPlan;
}

/** Undefined if the scenario shows no known defect. */
export const knownDefectOf = (plan: RunPlan): KnownDefect | undefined =>
  plan.history && statedDefect(plan.history, () => plan);

/** `planOf` is called only when the plan is read, because a list of defects needs no plans. */
export function statedDefect({ issue, breaks, ...stated }: HistoryPlan, planOf: () => RunPlan): KnownDefect {
  return {
    ...stated,
    id: issue,
    promise: breaks,
    versions: versionsWith(issue),
    does: behavioursWith(issue).map(({ does }) => does),
    onlyWith: settingFor(issue),
    get plan() {
      return planOf();
    },
  };
}

/** The same plan with the same seed, run with the defect and without it. */
export interface DefectRuns {
  readonly defect: KnownDefect;
  readonly seed: string;
  readonly withDefect: RunResult;
  readonly without: RunResult;
}

export const breaksPromise = ({ defect, withDefect }: DefectRuns): boolean =>
  withDefect.promises.some((promise) => promise.name === defect.promise && isBroken(promise));

export const passesWithout = ({ without }: DefectRuns): boolean => without.verdict === 'kept';

/** The runs of one defect with one or more seeds, for `zabsim history --check`. */
export interface DefectCheck {
  readonly defect: KnownDefect;
  readonly runs: number;
  /** In how many runs the defect broke its promise. */
  readonly broken: number;
  /** In how many runs the scenario passed without the defect. */
  readonly passed: number;
}

export const isConfirmed = ({ runs, broken, passed }: DefectCheck): boolean =>
  broken === runs && passed === runs;
