/** Outside of a test, runs belong to the process, and what they leave undone sets its exit status to 1. */
import { asError } from '../../../sim/kernel/errors.ts';
import type { Owner } from './owner.ts';
import { TestEnd } from './test-end.ts';

let owner: Owner | undefined;

/** A script may go on after its event loop has emptied, so an owner that has ended is replaced. */
export function scriptOwner(): Owner {
  if (owner === undefined || owner.end.isOver) owner = { end: endOfProcess() };
  return owner;
}

function endOfProcess(): TestEnd {
  const end = new TestEnd();
  process.once('beforeExit', () => void end.finish(false).catch(failProcess));
  // `process.exit()` skips `beforeExit`, and leaves no time for deferred work.
  process.once('exit', (status) => {
    try {
      if (status === 0) end.complain();
    } catch (error) {
      failProcess(error);
    }
  });
  return end;
}

function failProcess(error: unknown): void {
  process.stderr.write(`Zabsim: ${asError(error).message}\n`);
  process.exitCode = 1;
  // Some runners, such as Mocha, overwrite the status in an `exit` listener of their own.
  process.once('exit', () => (process.exitCode = 1));
}
