import type { VitestTask } from '../matchers/property.ts';

/** The test that has failed. Failure files are named after the test. */
export interface RunningTest {
  readonly testPath?: string | undefined;
  readonly currentTestName?: string | undefined;
  readonly task?: VitestTask | undefined;
  /** The matcher is negated with `not`. */
  readonly isNot?: boolean | undefined;
  /** The parent of the folder `.zabsim`. By default the current folder. */
  readonly folder?: string;
}

/** Asks the `expect` of Vitest or Jest, without importing either. Other runners do not say which test runs. */
export function runningTest(): RunningTest {
  const globals = globalThis as unknown as Record<
    string | symbol,
    { getState?: () => RunningTest } | undefined
  >;
  return (globals[Symbol.for('expect-global')] ?? globals.expect)?.getState?.() ?? {};
}
