/** A fast-check plugin that lets `faultsAround` learn from a property's runs, and prints what the faults have hit. */
import type * as fc from 'fast-check';
import { runningTest } from '../runners/running-test.ts';
import { print } from './print.ts';
import { generateFor, observedBefore, type Searches } from './search.ts';

/** fast-check also reports no failure for a property that was interrupted before any run had passed. */
export const hasPassed = ({ failed, interrupted, numRuns }: fc.RunDetails<unknown>): boolean =>
  !failed && !(interrupted && numRuns === 0);

export function searchPlugin(): fc.PluginInstance<unknown> {
  const searches: Searches = new Map();
  const test = runningTest();
  let nextIndex = 0;
  /**
   * With a `path`, fast-check skips the first runs. This list generates those in which Zabsim observes the user's code.
   * They are made anyway, because later runs aim their faults at the observed steps.
   */
  let leftOut: (() => unknown)[] = [];
  return {
    decorateGenerate: (generate) => (random, runId) => {
      const index = runId ?? nextIndex;
      const drawn = generateFor(searches, index, () => generate(random, runId));
      if (nextIndex === 0 && searches.size > 0)
        leftOut = observedBefore(index).map(
          (observed) => () => generateFor(searches, observed, () => generate(random, observed)).value,
        );
      nextIndex = index + 1;
      return drawn;
    },
    decorateRun: (run) =>
      function afterLeftOut(values, context): ReturnType<typeof run> {
        const earlier = leftOut.shift();
        if (earlier === undefined) return run(values, context);
        const result = run(earlier(), context);
        return result instanceof Promise
          ? result.then(() => afterLeftOut(values, context))
          : afterLeftOut(values, context);
      },
    onAllRunsComplete(details) {
      if (!hasPassed(details)) return;
      for (const { summary, isBrief } of searches.values())
        if (summary !== undefined && !isBrief) print(summary, test);
    },
  };
}
