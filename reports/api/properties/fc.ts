/** fast-check as `zabsim/fast-check` exports it. Only `assert` differs. */
import * as fc from 'fast-check';
import { refuseUnknownOptions } from '../../../sim/kernel/nearest-word.ts';
import { mustBeAwaited } from './awaited.ts';

export * from 'fast-check';

/** The options of `fc.assert`. The type checker demands a change here when fast-check adds or removes one. */
const OPTIONS: Readonly<Record<keyof fc.Parameters, true>> = {
  seed: true,
  randomType: true,
  numRuns: true,
  maxSkipsPerRun: true,
  path: true,
  verbose: true,
  examples: true,
  endOnFailure: true,
  noDefaultPlugins: true,
  noGlobalPlugins: true,
  plugins: true,
};

/**
 * Runs the property, as fast-check's `assert` does. The test fails if it doesn't await or return the Promise. An
 * unknown option is an error, because fast-check would ignore it, as it does with version 4's `timeout`.
 */
export function assert<Values>(
  property: fc.Property<Values>,
  parameters?: fc.Parameters<Values>,
): Promise<void> {
  refuseUnknownOptions('fc.assert', parameters ?? {}, Object.keys(OPTIONS));
  return mustBeAwaited(() => fc.assert(property, parameters));
}
