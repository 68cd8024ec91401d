import type { PlannedRun } from '../../sim/model/plan/plan.ts';
import { isDoubt, untestedIn, worstOutcome } from '../../sim/model/trace/outcome.ts';
import type { RunResult } from '../../sim/model/trace/result.ts';
import {
  awaitsControls,
  EARLY_RUNS,
  isBusy,
  needsControls,
  type Parts,
  resultWithControls,
  testsExclusion,
} from './control-rules.ts';
import { type ControlledSum, controlledSum, type MakeControl, makeControls } from './controls.ts';
import { judged, whyRed, type WhyRed } from './green.ts';
import { sumOf } from './sum.ts';

/** What the runs show together, apart from their failures. */
export interface SeriesVerdict extends WhyRed {
  /** The promises, checks and expectations that no run has tested, each with the reason from its first run. */
  readonly untested: Parts;
  /** What passes with a caution in all runs, such as a fault that no run has felt. It fails a strict series. */
  readonly doubted?: Parts;
}

/** A run that can be repeated with locks disabled. `run` has the faults that were drawn for it; `plain` has none. */
export interface ControlSource<Run> {
  readonly run: Run;
  readonly plain: Run;
}

/**
 * Sums the runs of one test, and judges them. It also makes the control runs: extra runs with locks disabled, which
 * verify that the test can fail. Its memory does not grow with the number of runs.
 */
export class Series<Run extends PlannedRun = PlannedRun> {
  readonly #isStrict: boolean;
  #parts: Parts = [];
  #count = 0;
  #plain: Run | undefined;
  /** The runs whose outcome the sum shows for some section or name, and an early busy one, by their numbers. */
  readonly #runs = new Map<number, Run>();
  /** The outcomes of the last runs with locks disabled that `complete` has made. */
  #controls: readonly Parts[] = [];

  constructor(isStrict = false) {
    this.#isStrict = isStrict;
  }

  get parts(): Parts {
    return this.#parts;
  }

  get verdict(): SeriesVerdict {
    const untested = untestedIn(this.#parts);
    const doubted = this.#parts.filter(isDoubt);
    const shown = { outcome: worstOutcome(untested), hasDoubts: doubted.length > 0 };
    return { untested, doubted, ...whyRed(shown, this.#isStrict) };
  }

  /** Whether `add` has received a run that can be repeated with locks disabled. */
  get canBeControlled(): boolean {
    return this.#plain !== undefined;
  }

  /** Adds a run, and returns its result as judged within a series. */
  add(result: RunResult, source?: ControlSource<Run>): RunResult {
    if (!this.canBeControlled || !testsExclusion(this.#parts)) this.#plain = source?.plain ?? this.#plain;
    if (source !== undefined) this.#runs.set(this.#count, source.run);
    this.addParts(result.outcomes);
    return judged(result, { isOneOfMany: true, isStrict: this.#isStrict });
  }

  addParts(parts: Parts): void {
    this.#parts = this.#sumWith(parts);
    this.#count++;
    const needed = this.#parts.flatMap(({ subjects = [] }) => subjects.map(({ index }) => index));
    for (const [index, run] of this.#runs)
      if (!needed.includes(index) && !(index < EARLY_RUNS && isBusy(run))) this.#runs.delete(index);
  }

  /** After the last run, makes the runs with locks disabled, and updates the sum. */
  async control(make: MakeControl<Run>): Promise<ControlledSum> {
    if (this.#plain === undefined) return { parts: this.#parts, controls: new Map() };
    const basis = { parts: this.#parts, plain: this.#plain, runAt: (index: number) => this.#runs.get(index) };
    const sum = await controlledSum(basis, make);
    this.#parts = sum.parts;
    return sum;
  }

  /**
   * Updates the result of a single run with what runs with locks disabled show. Call it before `add`, for a run that is
   * reported on its own. New such runs are made only if the series would otherwise fail as "not tested", for
   * example because the client that leads is never replaced.
   */
  async complete(result: RunResult, run: Run, make: MakeControl<Run>): Promise<RunResult> {
    if (!needsControls(result)) return result;
    if (awaitsControls(this.#sumWith(result.outcomes)))
      this.#controls = await makeControls({ parts: result.outcomes, plain: run }, make);
    return resultWithControls(result, this.#controls);
  }

  #sumWith(parts: Parts): Parts {
    return sumOf([
      { index: 0, parts: this.#parts },
      { index: this.#count, parts },
    ]);
  }
}
