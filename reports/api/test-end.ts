/**
 * Lets Zabsim fail a test at its end, for what the test has left undone. Each test runner has another way to do that.
 */
import { asError } from '../../sim/kernel/errors.ts';
import { runningTask, type VitestTask } from './matchers/property.ts';

type Duty = () => Promise<void> | void;

export interface TestEnd {
  /** Fails the test at its end with this message, unless the returned function is called before. */
  failWith(message: () => string): () => void;
  /** Does the work at the end of the test, which fails if the work throws. Later work replaces that with its key. */
  defer(key: string, work: Duty): void;
}

/**
 * The end of the test that runs now. Without Vitest and Jest, as under `node --test`, that is the end of the process.
 */
export function endOfTest(): TestEnd {
  const task = runningTask();
  if (task !== undefined) return endWith(dutiesOfTask(task));
  return isInJest() ? END_IN_JEST : endWith(dutiesOfProcess());
}

/**
 * The end of the test that runs now, also under `node --test`. Undefined outside of a test runner, and for concurrent
 * tests of Vitest and Jest, where `endOfTest` may return the end of another test.
 */
export function endOfOneTest(): TestEnd | undefined {
  const task = runningTask();
  if (task !== undefined)
    return [task, ...testsIn(task)].some(({ concurrent }) => concurrent) ? undefined : endOfTest();
  if (isInJest()) return jestState().currentTestIdentity?.()?.concurrent ? undefined : END_IN_JEST;
  const test = process.getBuiltinModule('node:test').getTestContext();
  return test && 'after' in test ? endWith(dutiesOf(test, (doAll) => test.after(doAll))) : undefined;
}

const endWith = (duties: Map<unknown, Duty>): TestEnd => ({
  failWith(message) {
    duties.set(message, () => {
      throw new Error(message());
    });
    return () => void duties.delete(message);
  },
  defer: (key, work) => void duties.set(key, work),
});

const DUTIES = new WeakMap<object, Map<unknown, Duty>>();

/** The duties of a test or of the process. The first call arranges with `atEnd` that they are done. */
function dutiesOf(owner: object, atEnd: (doAll: () => Promise<void>) => void): Map<unknown, Duty> {
  const known = DUTIES.get(owner);
  if (known !== undefined) return known;
  const duties = new Map<unknown, Duty>();
  DUTIES.set(owner, duties);
  atEnd(async () => {
    DUTIES.delete(owner);
    for (const duty of duties.values()) await duty();
  });
  return duties;
}

const NO_TIME_LIMIT = 0;

/**
 * Outside of a test, Vitest's running task is a suite. What its `beforeAll` leaves undone fails its last test. While
 * the file is still being loaded, the suite has no tests, and gets an `afterAll`.
 */
function dutiesOfTask(running: VitestTask): Map<unknown, Duty> {
  const task = testsIn(running).at(-1);
  if (task === undefined) return dutiesOf({}, (doAll) => vitest()?.afterAll(doAll, NO_TIME_LIMIT));
  return dutiesOf(task, (doAll) =>
    task.context?.onTestFinished?.(() => {
      // A test that has failed by itself gets no second error.
      if (task.result?.state === 'fail') DUTIES.get(task)?.clear();
      return doAll();
    }, NO_TIME_LIMIT),
  );
}

const testsIn = (task: VitestTask): readonly VitestTask[] =>
  task.tasks?.filter(({ mode }) => mode !== 'skip' && mode !== 'todo').flatMap(testsIn) ?? [task];

/** Vitest's exports, which it keeps in this global for `import.meta.vitest`. */
const vitest = () =>
  Reflect.get(globalThis, '__vitest_index__') as
    { afterAll(hook: Duty, timeoutMs: number): void } | undefined;

const dutiesOfProcess = (): Map<unknown, Duty> =>
  dutiesOf(process, (doAll) => process.once('beforeExit', () => void doAll().catch(failProcess)));

function failProcess(error: unknown): void {
  process.stderr.write(`Zabsim: ${asError(error).message}\n`);
  process.exitCode = 1;
}

/** Jest fails a test with the `suppressedErrors` of its `expect` (jestAdapter of jest-circus), but calls no hook. */
const END_IN_JEST: TestEnd = {
  failWith(message) {
    const { suppressedErrors } = jestState();
    // The message is made only if Jest prints it, because that saves a failure file.
    const error = Object.defineProperties(new Error(), {
      message: { get: message },
      stack: { get: message },
    });
    suppressedErrors.push(error);
    return () => {
      if (suppressedErrors.includes(error)) suppressedErrors.splice(suppressedErrors.indexOf(error), 1);
    };
  },
  defer: () => undefined,
};

const isInJest = (): boolean => 'JEST_WORKER_ID' in process.env && 'expect' in globalThis;

const jestState = (): JestState =>
  (Reflect.get(globalThis, 'expect') as { getState(): JestState }).getState();

interface JestState {
  readonly suppressedErrors: Error[];
  /** Returns jest-circus's record of the running test. */
  readonly currentTestIdentity?: () => { readonly concurrent?: boolean } | undefined;
}
