/** The state that matchers and arbitraries share. It is in this file so that the matchers need not load fast-check. */
import type { Series } from '../../../scenarios/series/series.ts';
import { storablePlan } from '../../../scenarios/stored/plan.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import type { PartOutcome } from '../../../sim/model/trace/outcome.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import type { TraceSink } from '../../../sim/model/trace/trace-events.ts';
import type { CodeRunOptions } from '../../../sim/user-code/code-run.ts';
import type { Search } from '../properties/search.ts';
import type { Repeat, TestOfTest } from '../test-of-test.ts';
import type { Recording } from '../../text/commands/repeated-test-text.ts';

/** A run as an arbitrary has generated it, before any changes that the test makes to its copy of the plan. */
export interface Draw {
  /** Tells the arbitraries of a test file apart. */
  readonly arbitrary: string;
  readonly plan: RunPlan;
  readonly seed: string;
  /** How many entries of the timeline are the scenario's own. Undefined if the whole plan is drawn. */
  readonly ownFaults: number | undefined;
  /** The time from which the arbitrary adds no faults. */
  readonly calmFromMs?: number | undefined;
  /** The last call of the property with this run. fast-check makes several while it shrinks other arguments. */
  attempt: PropertyRun;
  /** What ZABSIM_REPEAT records of the original run, such as its fingerprint. Only if this run repeats it. */
  readonly recorded?: Recording | undefined;
  /** Shrinking has stopped at this run, because its test was about to time out. */
  isOutOfTime?: boolean;
  /** `simulate` calls this before it runs the plan or a copy of it. */
  readonly watch?: ((plan: RunPlan) => RunWatch) | undefined;
  /** What the property has learnt about the arbitrary's runs. Only for those of `faultsAround`. */
  readonly search?: Search | undefined;
}

/** Lets an arbitrary learn from a run. */
export interface RunWatch {
  readonly sinks: readonly TraceSink[];
  readonly onResult: (result: RunResult) => void;
}

/** What the runs of one property have shown so far. */
export interface PropertyTotals {
  readonly series: Series<CodeRunOptions>;
  readonly testOfTest: TestOfTest;
  readonly searches: Set<Search>;
  /** How many runs with the user's client code have begun and not yet ended. */
  running: number;
  /** Whether a run of the property has the option `strict`. */
  isStrict: boolean;
}

export interface PropertyRun {
  /** Missing unless Zabsim's fast-check plugin runs the property. Without it, each run is judged alone. */
  readonly property?: PropertyTotals;
  /** The other arguments of the property as JSON, by position. An argument that JSON cannot hold is null. */
  readonly others?: Readonly<Record<number, string | null>>;
  result?: RunResult;
  /** The results of this call that are red. */
  readonly red?: RunResult[];
  /** Calls the property again with the same arguments. */
  readonly repeat?: Repeat;
  /** Only in such a repeated call: `simulate` makes the run that `change` returns, and adds its outcomes. */
  readonly rerun?: { readonly change: Parameters<Repeat>[0]; readonly outcomes: PartOutcome[] };
  /** The ZABSIM_REPEAT token that was put into the failure message of this run. */
  shownToken?: string;
}

/**
 * The key under which a plan carries its `Draw`. The field is enumerable, so it survives copies of the plan. The symbol
 * is global, so all copies of the package share it.
 */
const DRAWN = Symbol.for('zabsim/drawn');

export const markedPlan = (draw: Draw): RunPlan => Object.assign(storablePlan(draw.plan), { [DRAWN]: draw });

/** Returns how fast-check has generated this plan, or undefined if the plan does not come from an arbitrary. */
export const drawOf = (plan: RunPlan & { readonly [DRAWN]?: Draw }): Draw | undefined => plan[DRAWN];
