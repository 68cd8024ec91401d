/**
 * What a property learns about the user's client code from its first runs. The plugin keeps this state instead of the
 * arbitrary, so that the same seed gives the same runs when an arbitrary is used again.
 */
import { OBSERVED_RUNS, PLAIN_RUN } from '../../../scenarios/fuzz/added-faults/added-faults.ts';
import {
  type BlindSpots,
  blindSpotsOf,
  neededDurationMs,
} from '../../../scenarios/fuzz/added-faults/blind-spots.ts';
import type { Setting } from '../../../scenarios/fuzz/added-faults/setting.ts';
import { StepWatcher } from '../../../scenarios/fuzz/added-faults/step-watcher.ts';
import type { ObservedSteps } from '../../../scenarios/fuzz/added-faults/steps.ts';
import { joinStruck, NOTHING_STRUCK, struckIn } from '../../../scenarios/fuzz/added-faults/struck.ts';
import { Work } from '../../../scenarios/series/work.ts';
import { counted } from '../../../sim/kernel/numbers.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { notTested } from '../../../sim/model/trace/outcome.ts';
import { struckText } from '../../text/campaign/struck-text.ts';
import type { RunWatch } from '../matchers/property.ts';

const NEVER_RUN = 'no call of `simulate` got the drawn plan; pass `plan`, and not the name of the scenario';
const ONE_RUN = 'no run had a fault, because the first run never has one; ask for more runs';
const NO_FAULT =
  'no run had a fault; ask for more runs, and in a property give `simulate` the whole generated `plan`';

/** The runs that one arbitrary has given to one property. */
export class Search {
  /** A pass prints one short line, as that of `check` does. */
  isBrief = false;
  #setting: Setting;
  #runs = 0;
  #struck = NOTHING_STRUCK;
  /** Whether a fault was injected, also one of the scenario's own. */
  #hadFault = false;
  /** What the code does in the run without added faults. */
  readonly #work: Work;

  constructor(setting: Setting) {
    this.#setting = setting;
    this.#work = new Work(setting.plan);
  }

  /** The steps observed before run `number`. Its own are excluded, so that its faults stay the same in shrinking. */
  observationsBefore(number = Infinity): readonly ObservedSteps[] {
    return this.#setting.observations.slice(0, OBSERVED_RUNS.filter((observed) => observed < number).length);
  }

  /** Observes a run. `plan` is the one that `simulate` got, which the test may have changed. */
  watch(number: number | undefined, plan: RunPlan): RunWatch {
    const setting = { ...this.#setting, plan };
    const { observations, targets } = setting;
    const isObserved = number !== undefined && number === OBSERVED_RUNS[observations.length];
    const watcher = isObserved ? new StepWatcher(plan, targets) : undefined;
    this.#runs++;
    return {
      sinks: [...(watcher ? [watcher] : []), ...(number === PLAIN_RUN ? [this.#work] : [])],
      onResult: ({ faults }) => {
        this.#struck = joinStruck(this.#struck, struckIn(plan, faults));
        this.#hadFault ||= faults.length > 0;
        if (watcher === undefined) return;
        this.#setting = { ...setting, observations: [...observations, watcher.observation(setting)] };
      },
    };
  }

  /** How many added faults have taken effect. */
  get faults(): number {
    return this.#struck.faults;
  }

  get summary(): string | undefined {
    if (this.#runs === 0) return undefined;
    return `In ${counted(this.#runs, 'run')}, ${struckText(this.#struck, this.#setting.observations)}`;
  }

  get blindSpots(): BlindSpots {
    if (this.#hadFault) return blindSpotsOf(this.#setting, this.#work.reliance);
    const why = this.#runs === 0 ? NEVER_RUN : this.#runs === 1 ? ONE_RUN : NO_FAULT;
    return {
      outOfReach: [{ kind: 'clients', name: 'the behaviour under faults', ...notTested(why) }],
      remarks: [],
    };
  }

  /** The duration in which a session can expire and its client can recover, if the runs were too short for that. */
  get neededDurationMs(): number | undefined {
    return neededDurationMs(this.#setting);
  }
}

/** The searches of a property, by the id of their arbitrary. */
export type Searches = Map<string, Search>;

/** fast-check tells an arbitrary neither its property nor the number of the run, so the plugin leaves both here. */
let drawing:
  { readonly searches: Searches; readonly index: number; readonly served: Set<string> } | undefined;

/** Calls `generate` for the run of a property with this index, from 0. */
export function generateFor<Value>(searches: Searches, index: number, generate: () => Value): Value {
  const outer = drawing;
  drawing = { searches, index, served: new Set() };
  try {
    return generate();
  } finally {
    drawing = outer;
  }
}

/** The property and the run for which fast-check is drawing. Undefined outside of a property. */
export const currentDraw = (): { readonly searches: Searches; readonly index: number } | undefined => drawing;

/**
 * Returns this arbitrary's search and the number of the run being generated, or undefined outside of a property. A
 * second draw for the same run gets no number, because it would be the same again and a `filter` would never accept it.
 */
export function turnOf(
  id: string,
  setting: Setting,
): { search: Search; number: number | undefined } | undefined {
  if (drawing === undefined) return undefined;
  const { searches, index, served } = drawing;
  const number = served.has(id) ? undefined : PLAIN_RUN + index;
  served.add(id);
  return { search: searches.getOrInsertComputed(id, () => new Search(setting)), number };
}

/** The indexes of the runs before `index` in which Zabsim observes the steps of the user's code. */
export const observedBefore = (index: number): readonly number[] =>
  OBSERVED_RUNS.map((number) => number - PLAIN_RUN).filter((observed) => observed < index);
