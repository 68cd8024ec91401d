/**
 * Follows Vitest's tests. Vitest doesn't track their asynchronous context, so Zabsim enters one from the methods of
 * `TestRunner` that Vitest calls before each suite and each attempt at a test.
 */
import { asError } from '../../../sim/kernel/errors.ts';
import { OWNERS } from './context.ts';
import { type Owner, timeLimitOf } from './owner.ts';
import { TestEnd } from './test-end.ts';

/** A test, a suite or a file. These are the fields of Vitest's `RunnerTask` that Zabsim uses. */
export interface VitestTask {
  readonly type: string;
  readonly fullTestName?: string;
  readonly file: VitestTask & { readonly filepath: string };
  readonly suite?: VitestTask;
  readonly tasks?: readonly VitestTask[];
  readonly concurrent?: boolean;
  readonly timeout?: number;
  /** Vitest aborts the signal when it gives up on the test, for example at its time limit. */
  readonly context?: { readonly signal: AbortSignal };
  readonly result?: { state: string; errors?: unknown[] };
}

type Method = (this: unknown, task: VitestTask, ...rest: unknown[]) => unknown;
type Runner = Record<'onBeforeRunSuite' | 'onBeforeTryTask' | 'onAfterRetryTask' | 'onAfterRunSuite', Method>;

/** Vitest's exports, which it keeps in this global for `import.meta.vitest`. */
const vitest = Reflect.get(globalThis, '__vitest_index__') as
  { TestRunner?: { prototype: Runner } } | undefined;

const OLD_VITEST =
  'Zabsim needs Vitest 4.1 or later, to tell which test a run belongs to. Run `npm install --save-dev vitest@latest`';

/** The owner of each suite and file, and of the latest attempt at each test. */
const owners = new WeakMap<VitestTask, Owner>();

/**
 * The owner of code that has no context: the top level of a file, or a test that was already running when it imported
 * Zabsim. Vitest's current task is reliable then, unless something runs concurrently.
 */
export function ownerInVitest(): Owner | undefined {
  const { current } = (Reflect.get(globalThis, '__vitest_worker__') ?? {}) as { current?: VitestTask };
  if (current === undefined) return undefined;
  if (vitest?.TestRunner === undefined) throw new Error(OLD_VITEST);
  return ownerOf(mayOverlap(current) ? current.file : current);
}

const mayOverlap = ({ concurrent = false, suite, tasks = [] }: VitestTask): boolean =>
  concurrent || tasks.some((task) => task.concurrent) || (suite !== undefined && mayOverlap(suite));

const ownerOf = (task: VitestTask): Owner => owners.getOrInsertComputed(task, newOwner);

function newOwner(task: VitestTask): Owner {
  const end = new TestEnd();
  task.context?.signal.addEventListener('abort', end.abandon);
  return {
    runner: 'vitest',
    task,
    testPath: task.file.filepath,
    currentTestName: task.type === 'test' ? task.fullTestName : undefined,
    end,
    parent: task === task.file ? undefined : ownerOf(task.suite ?? task.file),
    timeLimit: timeLimitOf(task.timeout),
    testNames:
      task.type === 'test'
        ? testNames.getOrInsertComputed(task.file, (file) => new Set(namesIn(file)))
        : undefined,
  };
}

const testNames = new WeakMap<VitestTask, ReadonlySet<string>>();

const namesIn = ({ tasks, fullTestName = '' }: VitestTask): readonly string[] =>
  tasks?.flatMap(namesIn) ?? [fullTestName];

/** Vitest doesn't catch an error of `onAfterRunSuite`, so this adds the error to the suite's result. */
async function finishSuite(suite: VitestTask): Promise<void> {
  const { result = { state: 'run' } } = suite;
  try {
    await owners.get(suite)?.end.finish(Boolean(result.errors?.length));
  } catch (error) {
    const { name, message, stack } = asError(error);
    result.state = 'fail';
    (result.errors ??= []).push({ name, message, stack });
  }
}

/** `enterWith` reaches the test only if it's called synchronously, so the first two methods must not be `async`. */
function follow(runner: Runner): void {
  const { onBeforeRunSuite, onBeforeTryTask, onAfterRetryTask, onAfterRunSuite } = runner;
  runner.onBeforeRunSuite = function (suite) {
    OWNERS.enterWith(ownerOf(suite));
    return onBeforeRunSuite.call(this, suite);
  };
  runner.onBeforeTryTask = function (test, ...rest) {
    owners.delete(test);
    OWNERS.enterWith(ownerOf(test));
    return onBeforeTryTask.call(this, test, ...rest);
  };
  runner.onAfterRetryTask = async function (test, ...rest) {
    // Vitest 4 doesn't define this method, but calls it if it exists.
    await (onAfterRetryTask as Method | undefined)?.call(this, test, ...rest);
    await owners.get(test)?.end.finish(test.result?.state !== 'pass');
  };
  runner.onAfterRunSuite = async function (suite) {
    await finishSuite(suite);
    await onAfterRunSuite.call(this, suite);
  };
}

if (vitest?.TestRunner !== undefined) follow(vitest.TestRunner.prototype);
