/** Follows Jest's tests through the events of jest-circus, which also knows the test of an asynchronous context. */
import { type Owner, timeLimitOf } from './owner.ts';
import { TestEnd } from './test-end.ts';

/** `TestEntry` and `DescribeBlock` of jest-circus. */
interface Entry {
  readonly name: string;
  readonly parent?: Entry;
  readonly children?: readonly Entry[];
}

interface Test extends Entry {
  readonly errors: unknown[];
  readonly timeout?: number;
  readonly concurrent: boolean;
}

interface CircusState {
  readonly testTimeout: number;
  readonly currentlyRunningTest: Test | null;
  readonly unhandledErrors: unknown[];
}

type Handler = (event: { readonly name: string; readonly test?: Test }, state: CircusState) => unknown;

/** The list to which jest-circus's `addEventHandler` adds. It doesn't exist yet while `setupFiles` are loaded. */
const handlers = () => Reflect.get(globalThis, Symbol.for('EVENT_HANDLERS')) as Handler[] | undefined;

interface ExpectState {
  readonly testPath: string;
  readonly currentTestIdentity?: () => Test | undefined;
}

/** What `expect.getState()` returns. This global exists even if `injectGlobals` is off. */
const expectState = () =>
  (Reflect.get(globalThis, Symbol.for('$$jest-matchers-object')) as { state: ExpectState } | undefined)
    ?.state;

const OLD_JEST =
  'Zabsim needs Jest 30 or later with its default runner, to tell when a test ends. Run `npm install --save-dev jest@latest`';

let circus: CircusState | undefined;
let file: Owner | undefined;
let testNames: ReadonlySet<string> | undefined;
/** The owner of each Jest test's runs. A retry replaces it, so nothing carries over from the failed attempt. */
const attempts = new WeakMap<Test, Owner>();

export function ownerInJest(): Owner | undefined {
  const state = expectState();
  if (state === undefined || !('JEST_WORKER_ID' in process.env)) return undefined;
  if (!listen()) throw new Error(OLD_JEST);
  const test = state.currentTestIdentity === undefined ? onlyRunningTest() : state.currentTestIdentity();
  return test === undefined ? fileOwner() : attempts.getOrInsertComputed(test, newAttempt);
}

/** Early releases of Jest 30 have no `currentTestIdentity`. The runs of their concurrent tests belong to the file. */
function onlyRunningTest(): Test | undefined {
  const test = circus?.currentlyRunningTest;
  return test?.concurrent === false ? test : undefined;
}

/** Jest loads all modules again for each file. `beforeAll` and `afterAll` belong to it, as their errors do in Jest. */
const fileOwner = (): Owner =>
  (file ??= { runner: 'jest', testPath: expectState()?.testPath, end: new TestEnd() });

const newAttempt = (test: Test): Owner => ({
  ...fileOwner(),
  currentTestName: namesOf(test).join(' '),
  end: new TestEnd(),
  parent: fileOwner(),
  timeLimit: timeLimitOf(test.timeout ?? circus?.testTimeout),
  testNames: (testNames ??= new Set(testsIn(rootOf(test)).map((one) => namesOf(one).join(' ')))),
});

const rootOf = (entry: Entry): Entry => (entry.parent === undefined ? entry : rootOf(entry.parent));
const testsIn = (entry: Entry): readonly Entry[] => entry.children?.flatMap(testsIn) ?? [entry];

/** The names of a test and its groups, without Jest's unnamed root. */
const namesOf = ({ name, parent }: Entry): string[] =>
  parent === undefined ? [] : [...namesOf(parent), name];

const onEvent: Handler = ({ name, test }, state) => {
  circus = state;
  if (name === 'test_start' && test !== undefined) attempts.set(test, newAttempt(test));
  const end = (test === undefined ? file : attempts.get(test))?.end;
  if (name === 'test_fn_failure' || name === 'hook_failure') end?.abandon();
  if (name !== 'test_done' && name !== 'run_finish') return undefined;
  const errors = test?.errors ?? state.unhandledErrors;
  return end?.finish(errors.length > 0).catch((error: unknown) => errors.push(error));
};

/** Returns false if there are no events. Our handler comes first, so that Jest's reporters see the errors it adds. */
function listen(): boolean {
  const list = handlers();
  if (list?.includes(onEvent) === false) list.unshift(onEvent);
  return list !== undefined;
}

listen();
