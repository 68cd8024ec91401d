import * as fc from 'fast-check';
import type { ScenarioRun } from '../../../scenarios/fuzz/generator/scenarios.ts';
import type { Recording } from '../../text/commands/repeated-test-text.ts';
import type { Draw, PropertyRun } from '../matchers/property.ts';
import { currentDraw, generateFor, type Searches } from './search.ts';

/** What ZABSIM_REPEAT has besides the plan and the seed. `others` are the other arguments that the property had. */
export interface Repeated {
  readonly recorded: Recording;
  readonly others?: PropertyRun['others'] | undefined;
  /** Only for a saved failure: called when the property has made the run. */
  readonly onEnd?: (draw: Draw, hasFailed: boolean) => void;
}

export type RepeatedRun = ScenarioRun & { readonly repeated: Repeated };

/**
 * Gives each property the run in ZABSIM_REPEAT or its saved failures, and then the usual runs. So a property whose
 * repeated runs pass goes on with its search. A repeated run does not shrink.
 */
export class RepeatedFirst extends fc.Arbitrary<ScenarioRun> {
  readonly #repeatedNow: () => readonly RepeatedRun[];
  readonly #usual: fc.Arbitrary<ScenarioRun>;
  /** For each property: the index of its first run, and its repeated runs. */
  readonly #properties = new WeakMap<Searches, { first: number; repeated: readonly RepeatedRun[] }>();

  /** `repeatedNow` is asked when a property begins, because several tests may share one arbitrary. */
  constructor(repeatedNow: () => readonly RepeatedRun[], usual: fc.Arbitrary<ScenarioRun>) {
    super();
    this.#repeatedNow = repeatedNow;
    this.#usual = usual;
  }

  generate(random: fc.Random, bias: number | undefined): fc.Value<ScenarioRun> {
    const draw = currentDraw();
    // Without Zabsim's plugin, the index of the run in its property is unknown, so only ZABSIM_REPEAT can be repeated.
    if (draw === undefined) {
      const given = this.#repeatedNow().find(({ repeated }) => repeated.recorded.file === undefined);
      return given ? new fc.Value(given, undefined) : this.#usual.generate(random, bias);
    }
    const { searches, index } = draw;
    const { first, repeated } = this.#properties.getOrInsertComputed(searches, () => ({
      first: index,
      repeated: this.#repeatedNow(),
    }));
    const next = repeated[index - first];
    if (next !== undefined) return new fc.Value(next, undefined);
    if (repeated.length === 0) return this.#usual.generate(random, bias);
    // Number the usual runs from 0, because later runs aim their faults by what the first ones have shown.
    return generateFor(searches, index - first - repeated.length, () => this.#usual.generate(random, bias));
  }

  canShrinkWithoutContext(_value: unknown): _value is ScenarioRun {
    return false;
  }

  shrink(run: ScenarioRun, context: unknown): IteratorObject<fc.Value<ScenarioRun>> {
    return 'repeated' in run ? [].values() : this.#usual.shrink(run, context);
  }
}
