/** What a run with real clients has shown. `serve`, `control promises`, `hunt` and `startEnsemble` all judge by this. */
import { type Outcome, untestedIn } from '../../../sim/trace/outcome.ts';
import type { PromiseResult, RunResult } from '../../../sim/trace/result.ts';

/** An entry in the answer to `GET /promises`. */
export interface ServedVerdict extends Pick<PromiseResult, 'name' | 'kept' | 'checked'> {
  readonly evidence?: readonly string[] | undefined;
  /** Why it was not judged, or why a check that the assertions of clients ask for was not tested. */
  readonly untested?: string | undefined;
  /** It is void after a fault that ZooKeeper need not survive, and no harm came that the scenario does not expect. */
  readonly excused?: true | undefined;
}

export function verdictsOf({ promises, outcomes }: RunResult): readonly ServedVerdict[] {
  const checks = untestedIn(outcomes).filter(({ kind }) => kind === 'check');
  const hasHarm = outcomes.some(({ kind, outcome }) => kind === 'harm' && outcome === 'failed');
  return promises.map(({ name, kept, checked, evidence, unknown, voidedBy }) => {
    const untested = checks.find((part) => part.name === name)?.why ?? (voidedBy ? undefined : unknown);
    const excused = (voidedBy !== undefined && !hasHarm) || undefined;
    return { name, kept, checked, evidence, untested, excused };
  });
}

export const hasFailed = ({ kept, untested, excused }: ServedVerdict): boolean =>
  !kept && untested === undefined && !excused;

export function outcomeOf(verdicts: readonly ServedVerdict[]): Outcome {
  if (verdicts.some(hasFailed)) return 'failed';
  return verdicts.some(({ untested }) => untested !== undefined) ? 'notTested' : 'held';
}
