/** `node:test` tracks the asynchronous context of its tests itself, and offers it as `getTestContext`. */
import type { TestContext } from 'node:test';
import type { Owner } from './owner.ts';
import { scriptOwner } from './script.ts';
import { TestEnd } from './test-end.ts';

const owners = new WeakMap<object, Owner>();

/**
 * Undefined outside of a test. That includes the hooks of a suite, even `beforeEach`, because they get the suite's
 * context, to which no hook can be added.
 */
export function ownerInNodeTest(): Owner | undefined {
  const test = process.getBuiltinModule('node:test').getTestContext();
  if (test === undefined || !('after' in test) || test.fullName === '<root>') return undefined;
  return owners.getOrInsertComputed(test, () => ({
    runner: 'node:test',
    testPath: test.filePath,
    currentTestName: test.fullName,
    end: endOf(test),
    parent: scriptOwner(),
  }));
}

function endOf(test: TestContext): TestEnd {
  const end = new TestEnd();
  const finish = () => end.finish(test.error !== null);
  if (test.signal.aborted) void finish();
  // A hook that throws cancels the later ones, so ours moves behind the test's own cleanup.
  else test.after(() => test.after(finish, { timeout: Infinity }));
  test.signal.addEventListener('abort', end.abandon);
  return end;
}
