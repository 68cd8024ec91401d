/** fast-check as `zabsim/fast-check` exports it. Only `assert` differs. */
import * as fc from 'fast-check';
import { mustBeAwaited } from './awaited.ts';

export * from 'fast-check';

/** Runs the property, as fast-check's `assert` does. The test fails if it doesn't await or return the Promise. */
export const assert = <Values>(
  property: fc.Property<Values>,
  parameters?: fc.Parameters<Values>,
): Promise<void> => mustBeAwaited(() => fc.assert(property, parameters));
