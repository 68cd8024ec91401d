/**
 * Finds the test that the calling code belongs to. That follows the asynchronous context, because a runner's global
 * "current test" is wrong as soon as tests run concurrently, or one of them times out.
 */
import { ownerInJest } from './jest.ts';
import { ownerInNodeTest } from './node-test.ts';
import { OWNERS } from './context.ts';
import type { Owner } from './owner.ts';
import { scriptOwner } from './script.ts';
import type { TestEnd } from './test-end.ts';
import { ownerInVitest } from './vitest.ts';

export type { RunningTest } from './owner.ts';

export const runningTest = (): Owner =>
  stillResponsible(OWNERS.getStore()) ??
  stillResponsible(ownerInVitest() ?? ownerInJest() ?? ownerInNodeTest()) ??
  scriptOwner();

/** A test that has failed keeps the code that it left running, so that this code can't fail anything else. */
function stillResponsible(owner: Owner | undefined): Owner | undefined {
  if (owner?.end.isOver !== true) return owner;
  const isFailedTest = owner.end.hasFailed && owner.currentTestName !== undefined;
  return isFailedTest ? owner : stillResponsible(owner.parent);
}

/** The end of the test that starts a run or a search now. Throws if that test has ended, as after a timeout. */
export function endOfTest(): TestEnd {
  const { end, currentTestName } = runningTest();
  if (end.isOver) throw new Error(`Zabsim starts no more runs for "${currentTestName}", which has failed`);
  return end;
}

/** The end of the whole test file, or of the script. */
export function endOfFile(): TestEnd {
  let owner = runningTest();
  while (owner.parent !== undefined) owner = owner.parent;
  return owner.end;
}
