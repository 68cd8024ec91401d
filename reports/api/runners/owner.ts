import type { TestEnd } from './test-end.ts';
import type { VitestTask } from './vitest.ts';

/** Names a test, for messages, repeat commands and saved failures. */
export interface RunningTest {
  /** Undefined in a plain script, and under a runner that Zabsim doesn't know. */
  readonly runner?: 'vitest' | 'jest' | 'node:test' | undefined;
  readonly testPath?: string | undefined;
  /** The full name, with its groups. Undefined at the top level of a file, and in `beforeAll` and `afterAll`. */
  readonly currentTestName?: string | undefined;
  readonly task?: VitestTask | undefined;
  /** The parent of the folder `.zabsim`. By default the current folder. */
  readonly folder?: string | undefined;
}

/** What a run belongs to: one attempt at a test, a suite, a test file, or the process of a script. */
export interface Owner extends RunningTest {
  readonly end: TestEnd;
  /** Takes over the runs that start after this owner has ended. */
  readonly parent?: Owner | undefined;
  readonly timeLimit?: TimeLimit | undefined;
  /** The full names of all tests in the file, including skipped ones. Only if the runner has listed them. */
  readonly testNames?: ReadonlySet<string> | undefined;
}

export interface TimeLimit {
  /** When the test started, on the clock of `realMs`. */
  readonly startMs: number;
  readonly lengthMs: number;
}

/** Real time. Unlike `Date.now` and `performance.now`, `process.uptime` isn't replaced by a runner's fake timers. */
export const realMs = (): number => process.uptime() * 1000;

/** The limit of a test that starts now. Runners write 0 for no limit. */
export const timeLimitOf = (lengthMs = 0): TimeLimit | undefined =>
  lengthMs > 0 ? { startMs: realMs(), lengthMs } : undefined;
