/**
 * Ties a property to its test. The test fails if it doesn't await `fc.assert`: since fast-check 5, even a synchronous
 * property reports its failure through a Promise. And the property stops when its test has failed or timed out.
 */
import timers from 'node:timers';
import type * as fc from 'fast-check';
import { unfaked } from '../../../sim/user-code/runtime/fake-timers.ts';
import { STILL_RUNNING } from '../origin.ts';
import { endOfTest } from '../runners/running-test.ts';
import { never } from '../runners/test-end.ts';
import { drawIn } from './property-runs.ts';

const NOT_AWAITED =
  "the test has ended without waiting for `fc.assert`, which returns a Promise even for a synchronous property. Add `await` before `fc.assert(…)` if it's missing, and make the test `async`";

/** Captured early, because a test may install fake timers. */
const setImmediate = unfaked(timers, 'setImmediate');

const nextTurn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/** True while `mustBeAwaited` calls `fc.assert`, which is when fast-check creates its plugins. */
let isInOwnAssert = false;

/** Calls `assert`, and fails the test unless it uses the returned Promise, as `await`, `return` and `catch` do. */
export function mustBeAwaited(assert: () => Promise<void>): Promise<void> {
  const end = endOfTest();
  const withdraw = end.failWith(() => NOT_AWAITED);
  let isUsed = false;
  let asserted: Promise<void>;
  isInOwnAssert = true;
  try {
    asserted = assert();
  } catch (error) {
    withdraw();
    throw error;
  } finally {
    isInOwnAssert = false;
  }
  // An unhandled rejection can crash Jest before it prints its report. So it's only the last resort.
  void asserted.catch(async (cause: unknown) => {
    await nextTurn();
    if (!isUsed && !end.hasFailed) throw new Error(NOT_AWAITED, { cause });
  });
  // `await` reads nothing from a native Promise, but it does read `then` from a proxy.
  return new Proxy(asserted, {
    get(target, key): unknown {
      isUsed = true;
      withdraw();
      const value: unknown = Reflect.get(target, key);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });
}

/**
 * Fails a test that ends while its property is still running, and stops that property. It only affects properties with
 * a generated run, because it's installed in the test's own copy of fast-check too.
 *
 * Each run waits for the event loop's next turn. Synchronous runs would otherwise keep the runner's timeout from
 * firing, and a short property would be over before its test ends without it.
 */
export function awaitPlugin(): fc.PluginInstance<unknown> {
  const message = isInOwnAssert ? STILL_RUNNING : NOT_AWAITED;
  const end = endOfTest();
  const { signal } = end;
  let withdraw: (() => void) | undefined;
  const isAbandoned = (): boolean => withdraw !== undefined && (signal.aborted || end.isOver);
  return {
    decorateRun: (run) => (values, context) => {
      if (drawIn(values) === undefined) return run(values, context);
      withdraw ??= end.failWith(() => message);
      return end.unlessAbandoned(nextTurn().then(() => (isAbandoned() ? never() : run(values, context))));
    },
    onAllRunsComplete: () => (isAbandoned() ? never() : undefined),
    afterAll: () => withdraw?.(),
  };
}
