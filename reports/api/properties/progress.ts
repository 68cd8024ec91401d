/** Reports how far a property has got if its test ends first, because the runner then only shows its timeout. */
import { AsyncLocalStorage } from 'node:async_hooks';
import type * as fc from 'fast-check';
import { counted } from '../../../sim/kernel/numbers.ts';
import type { PropertyRun } from '../matchers/property.ts';
import { runningTest } from '../runners/running-test.ts';
import { print } from './print.ts';
import type { PropertyDraw } from './property-runs.ts';
import { failureOf } from './report-plugin.ts';
import type { SavedOfProperty } from './saved-of-property.ts';

interface Failure {
  readonly draw: PropertyDraw;
  readonly attempt: PropertyRun;
  readonly error: unknown;
}

export class Progress {
  readonly #signal = runningTest().end.signal;
  /** The signal aborts in the runner's context, so this restores that of the test. */
  readonly #onAbort = AsyncLocalStorage.bind(() => this.#report());
  #passed = 0;
  /** The last failure, which is the smallest one while fast-check shrinks. */
  #failure: Failure | undefined = undefined;
  readonly #saved: SavedOfProperty;

  constructor(saved: SavedOfProperty) {
    this.#saved = saved;
  }

  add(draw: PropertyDraw, outcome: fc.PropertyFailure | fc.PreconditionFailure | null): void {
    this.#signal.addEventListener('abort', this.#onAbort);
    if (outcome === null) this.#passed++;
    else if ('error' in outcome) this.#failure = { draw, attempt: draw.attempt, error: outcome.error };
  }

  /** Call this when fast-check has made its last run. */
  close(): void {
    this.#signal.removeEventListener('abort', this.#onAbort);
  }

  #report(): void {
    const test = runningTest();
    if (this.#failure === undefined) {
      const advice = 'If it timed out, give it a longer time limit or fewer runs.';
      return print(`The test ended after ${counted(this.#passed, 'run')} without a failure. ${advice}`, test);
    }
    const { draw, attempt, error } = this.#failure;
    draw.attempt = attempt;
    print('The test ended while Zabsim was shrinking a failure. This is the smallest one so far:', test);
    process.stderr.write(`${failureOf(error, draw)}\n`);
    if (draw.repeated === undefined) this.#saved.save(draw);
  }
}
