/** What a run with real clients has shown. `serve`, `control promises`, `hunt` and `startEnsemble` judge by this. */
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { type Outcome, type PartOutcome, untestedIn } from '../../../sim/model/trace/outcome.ts';
import type { PromiseResult, RunResult } from '../../../sim/model/trace/result.ts';

/** An entry in the answer to `GET /promises`: a promise, a check, or an expectation, fault or step of the scenario. */
export interface ServedVerdict extends Pick<PromiseResult, 'name' | 'kept' | 'checked'> {
  readonly evidence?: readonly string[] | undefined;
  /** Why it was not judged, or why a check that the assertions of clients ask for was not tested. */
  readonly untested?: string | undefined;
  /** It is void after a fault that ZooKeeper need not survive, and no harm came that the scenario does not expect. */
  readonly excused?: true | undefined;
  /** It was kept, but a client has met something that many users wrongly believe to be ruled out. */
  readonly knownGap?: readonly string[] | undefined;
}

export function verdictsOf({ promises, outcomes }: RunResult): readonly ServedVerdict[] {
  const checks = untestedIn(outcomes).filter(({ kind }) => kind === 'check');
  const hasHarm = outcomes.some(({ kind, outcome }) => kind === 'harm' && outcome === 'failed');
  const ofPromises = promises.map(({ name, kept, checked, evidence, unknown, voidedBy, knownGap }) => {
    const untested = checks.find((part) => part.name === name)?.why ?? (voidedBy ? undefined : unknown);
    const excused = (voidedBy !== undefined && !hasHarm) || undefined;
    return { name, kept, checked, evidence, untested, excused, knownGap };
  });
  const ofScenario = outcomes.filter(
    ({ kind, remark }) => ['expectation', 'probe', 'harm'].includes(kind) && !remark,
  );
  return [...ofPromises, ...ofScenario.map(asVerdict)];
}

/**
 * The faults and client steps of a served scenario that did nothing, such as a crash that found no target. `hunt`
 * doesn't ask for these, because many of its random faults miss.
 */
export function idlePartsOf({ clients }: RunPlan, { outcomes }: RunResult): readonly ServedVerdict[] {
  // Without simulated clients, the parts on clients describe the real ones, which may do whatever they like.
  const hasSteps = clients.some(({ activities }) => activities.length > 0);
  return untestedIn(outcomes)
    .filter(({ kind }) => kind === 'fault' || (kind === 'clients' && hasSteps))
    .map(asVerdict);
}

const asVerdict = ({ name, outcome, why = '' }: PartOutcome): ServedVerdict => ({
  name,
  kept: outcome !== 'failed',
  checked: outcome === 'notTested' ? 0 : 1,
  ...(outcome === 'failed' && { evidence: [why] }),
  ...(outcome === 'notTested' && { untested: why }),
});

export const hasFailed = ({ kept, untested, excused }: ServedVerdict): boolean =>
  !kept && untested === undefined && !excused;

export function outcomeOf(verdicts: readonly ServedVerdict[]): Outcome {
  if (verdicts.some(hasFailed)) return 'failed';
  return verdicts.some(({ untested }) => untested !== undefined) ? 'notTested' : 'held';
}
