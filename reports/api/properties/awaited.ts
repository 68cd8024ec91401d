/**
 * Fails a test that doesn't await `fc.assert`. Since fast-check 5, even a synchronous property reports its failure
 * through a Promise, so such a test would pass whatever the property finds.
 */
import timers from 'node:timers/promises';
import type * as fc from 'fast-check';
import { endOfOneTest, endOfTest, type TestEnd } from '../test-end.ts';
import { drawIn } from './property-runs.ts';

const NOT_AWAITED =
  "the test has ended without waiting for `fc.assert`, which returns a Promise even for a synchronous property. Add `await` before `fc.assert(…)` if it's missing, and make the test `async`";

/** Captured early, because a test may install fake timers. */
const { setImmediate } = timers;

/** Fails a test at its end for a missing `await`, unless it's withdrawn first. */
class Complaint {
  /** Whether the runner has failed the test with it. */
  isReported = false;
  isWithdrawn = false;
  readonly #withdraw: () => void;

  constructor(end: TestEnd) {
    this.#withdraw = end.failWith(() => {
      this.isReported = true;
      return NOT_AWAITED;
    });
  }

  withdraw(): void {
    this.isWithdrawn = true;
    this.#withdraw();
  }
}

/** Set while `mustBeAwaited` calls `fc.assert`, so that `awaitPlugin` makes no second complaint. */
let ofAssert: Complaint | undefined;

/** Calls `assert`, and fails the test unless it uses the returned Promise, as `await`, `return` and `catch` do. */
export function mustBeAwaited(assert: () => Promise<void>): Promise<void> {
  const complaint = new Complaint(endOfOneTest() ?? endOfTest());
  let asserted: Promise<void>;
  ofAssert = complaint;
  try {
    asserted = assert();
  } catch (error) {
    complaint.withdraw();
    throw error;
  } finally {
    ofAssert = undefined;
  }
  // An unhandled rejection can crash Jest before it prints its report. So it's only the last resort.
  void asserted.catch(async (cause: unknown) => {
    await setImmediate();
    if (!complaint.isWithdrawn && !complaint.isReported) throw new Error(NOT_AWAITED, { cause });
  });
  // `await` reads nothing from a native Promise, but it does read `then` from a proxy.
  return new Proxy(asserted, {
    get(target, key): unknown {
      complaint.withdraw();
      const value: unknown = Reflect.get(target, key);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });
}

/**
 * Stops a property whose test has failed for not awaiting it. Its further runs would count as runs of later tests, and
 * fail those too.
 *
 * It also guards an `assert` that the test has imported from `fast-check` itself, if its property has a generated run.
 * A plugin never sees the Promise of `assert`. So it keeps that Promise pending until the event loop's next turn, and
 * fails the test if the test ends first.
 */
export function awaitPlugin(): fc.PluginInstance<unknown> {
  const isGuarded = ofAssert !== undefined;
  let complaint = ofAssert;
  return {
    decorateRun: (run) => (values, context) => {
      if (complaint?.isReported) return never();
      const end = complaint === undefined && drawIn(values) && endOfOneTest();
      if (end) complaint = new Complaint(end);
      return run(values, context);
    },
    onAllRunsComplete: () => (complaint?.isReported ? never() : undefined),
    afterAll: () => (isGuarded ? undefined : complaint && withdrawInNextTurn(complaint)),
  };
}

/** Leaves an abandoned `assert` pending. If it went on and rejected, Jest could crash before it prints its report. */
const never = (): Promise<never> => Promise.withResolvers<never>().promise;

async function withdrawInNextTurn(complaint: Complaint): Promise<void> {
  await setImmediate();
  if (complaint.isReported) await never();
  complaint.withdraw();
}
