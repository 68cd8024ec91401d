import type { RunPlan } from '../../sim/model/plan/plan.ts';
import type { RunResult } from '../../sim/model/trace/result.ts';
import type { UnreadFailures } from './matchers/unread-failures.ts';

/** Where a result comes from. The matchers need the origin to say how to repeat the run. */
export interface RunOrigin {
  readonly plan: RunPlan;
  /** The name or path of the scenario. */
  readonly name: string;
  /** Whether the run had user code as clients. The plan then contains the actions of that code. */
  readonly hasCode: boolean;
  readonly hasUsedDefaultLocale?: boolean;
  /** The warnings about the user's code in this run. */
  readonly doubts: Set<string>;
  /** The result itself, of which the test may have got a watched copy. */
  readonly result: RunResult;
  readonly unread: UnreadFailures;
  /** Whether the plan was read from a file or from the library. */
  readonly isFile: boolean;
  /** The option `release` of `simulate`. `ownRelease` is the release that the scenario itself names. */
  readonly release: string | undefined;
  readonly ownRelease: string | undefined;
}

/** The symbol is global, so that several loaded copies of the package share it. */
export const ORIGIN = Symbol.for('zabsim/run-origin');

/** Undefined if the result was not made by `simulate`. */
export const originOf = (result: RunResult & { readonly [ORIGIN]?: RunOrigin }): RunOrigin | undefined =>
  result[ORIGIN];

export const STILL_RUNNING =
  'the test has ended while Zabsim was still running, so an `await` is missing. Put it before `check(…)`, `simulate(…)` or `fc.assert(…)`';

export const FORGOTTEN_AWAIT =
  'an `await` is missing: with `clients`, the result is a Promise. Put `await` before `check(…)`, `simulate(…)` or `fc.assert(…)`';
