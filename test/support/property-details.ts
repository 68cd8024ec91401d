import * as fc from 'fast-check';
import { defined } from '../../protocol/assert.ts';

/**
 * Runs a property and returns its outcome, such as its counterexample, instead of throwing if it fails. Pass `assert`
 * to use another copy of fast-check.
 */
export async function detailsOf<Values>(
  property: fc.Property<Values>,
  parameters: fc.Parameters<Values>,
  assert = fc.assert,
): Promise<fc.RunDetails<Values>> {
  let outcome: fc.RunDetails<Values> | undefined;
  const keep: fc.Plugin<Values> = () => ({ onAllRunsComplete: (details) => void (outcome = details) });
  await assert(property, { ...parameters, noDefaultPlugins: true, plugins: [keep] });
  return defined(outcome, 'the outcome of the property');
}
