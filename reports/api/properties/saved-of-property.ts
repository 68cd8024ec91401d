import type { Draw } from '../matchers/property.ts';
import { runningTest } from '../runners/running-test.ts';
import { captureFrames } from '../saved/call-site.ts';
import type { CheckInputs } from '../saved/running-check.ts';
import { SavedFailures, savedFailuresOf } from './saved-failures.ts';

/** `check` may search twice, so it opens its saved failures itself. An arbitrary only says what its inputs are. */
export type SavedSource = SavedFailures | CheckInputs;

/** The saved failures of one call to `fc.assert`. Create it during that call, whose place identifies the property. */
export class SavedOfProperty {
  /** The property for which fast-check is generating a run. It doesn't tell an arbitrary that. */
  static current: SavedOfProperty | undefined;

  readonly #test = runningTest();
  readonly #frames = captureFrames();
  readonly #byArbitrary = new Map<string, SavedFailures | undefined>();

  generating<Value>(generate: () => Value): Value {
    const outer = SavedOfProperty.current;
    SavedOfProperty.current = this;
    try {
      return generate();
    } finally {
      SavedOfProperty.current = outer;
    }
  }

  open(arbitrary: string, source: SavedSource): SavedFailures | undefined {
    return this.#byArbitrary.getOrInsertComputed(arbitrary, () =>
      source instanceof SavedFailures ? source : savedFailuresOf(this.#test, this.#frames, source),
    );
  }

  save(draw: Draw): void {
    this.#byArbitrary.get(draw.arbitrary)?.save(draw);
  }

  /** Prints the warnings, or throws them if the property has passed with `strict`. */
  warn(isStrict = false): void {
    for (const saved of this.#byArbitrary.values()) saved?.warn(isStrict);
  }
}
