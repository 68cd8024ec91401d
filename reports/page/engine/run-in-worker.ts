import { messageOf } from '../../../sim/kernel/errors.ts';
import { atOnce } from '../../../sim/kernel/sliced.ts';
import type * as runs from '../../../scenarios/io/run-to-end.ts';
import { startPromiseRun } from '../../../sim/run/what-if.ts';

/**
 * Stands in for `scenarios/io/run-to-end.ts` in the page. A worker needs no turns of its event loop between the slices,
 * because the page ends the whole worker instead of aborting a run.
 */
type Runs = typeof runs;

export class RunCrashed extends Error {}

export const withPauses: Runs['withPauses'] = (work) => Promise.resolve(atOnce(work));

export const runForPromises: Runs['runForPromises'] = (_run, whatIf) => {
  try {
    return Promise.resolve(startPromiseRun(whatIf).advance(Infinity));
  } catch (error) {
    return Promise.reject(new RunCrashed(messageOf(error), { cause: error }));
  }
};
