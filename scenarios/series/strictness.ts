/** Says what `--strict` and `strict: true` fail. */
import { type Outcome, untestedIn } from '../../sim/trace/outcome.ts';
import type { RunResult } from '../../sim/trace/result.ts';

/** Whether something fails only because it is strict. */
export const failsStrictly = (outcome: Outcome, isStrict = false): boolean =>
  isStrict && outcome === 'notTested';

/** Judges a strict run. One run of many fails only for harm, because another run may test what this one has not. */
export function strictly(result: RunResult, { isOneOfMany }: { readonly isOneOfMany: boolean }): RunResult {
  const untested = untestedIn(result.outcomes);
  const reasons = isOneOfMany ? untested.filter(({ kind }) => kind === 'harm') : untested;
  return reasons.length === 0 ? result : asStrictFailure(result);
}

export const asStrictFailure = (result: RunResult): RunResult => ({
  ...result,
  verdict: result.verdict === 'kept' ? 'failed' : result.verdict,
  failsStrict: true,
});
