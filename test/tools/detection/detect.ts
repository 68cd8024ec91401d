import { defined } from '../../../protocol/assert.ts';
import { profileOf, DETECTION_TARGETS } from './detection-targets.ts';
import type { Detection } from './results.ts';
import type { StrategyName } from '../../../scenarios/fuzz/strategies.ts';
import { firstFailure } from './first-failure.ts';

/** A campaign that looks for one defect. */
export interface Task {
  readonly issue: string;
  readonly promise: string;
  readonly strategy: StrategyName;
  /** The base seed. */
  readonly base: number;
  readonly cap: number;
}

/** The number of runs until the defect is found. */
export function detect({ issue, promise, strategy, base, cap }: Task): Detection {
  const target = DETECTION_TARGETS.find((one) => one.issue === issue);
  const profile = profileOf(defined(target, issue));
  const found = firstFailure({ strategy, profile, seed: String(base), runs: cap, release: issue, promise });
  return found?.runs ?? { atLeast: cap };
}
