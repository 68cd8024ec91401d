/**
 * Finds the entries of the timeline that a failure needs, by deleting them.
 *
 * The suspects are the faults that the trace shows on the way to the failure, and the last other ones. Each is deleted
 * alone. Those that aren't needed are then deleted together, because they may mask each other.
 *
 * Example: a crash takes a voter away, a partition then cuts off another, and a pause delays the election afterwards.
 * The outage is gone without the crash or without the partition, so both are `needed`. Without the pause it's only
 * shorter, so the pause `prolongs` it.
 */
import { inTraceOrder } from '../../../sim/explain/facts/links.ts';
import { groupBy } from '../../../sim/kernel/groups.ts';
import type { ChainLink } from '../../../sim/model/trace/chain.ts';
import type { EditTrial, TrialEdit } from '../../../sim/model/trace/trial.ts';
import { withAddresses } from '../../../sim/world/faults/timeline.ts';
import type { Failure } from './failures.ts';
import { faultsBehind } from './fault-sets.ts';
import type { Subject, Test } from './reruns.ts';
import type { Effect, FailureTrials } from './trials.ts';

/** An entry of the document's timeline, with the faults that it injected before the failure ended. */
export interface Suspect {
  readonly index: number;
  readonly faults: readonly ChainLink[];
  readonly isLinked: boolean;
}

/** What deleting each entry showed. With `none`, the failure stayed as it was. */
export type Tested = ReadonlyMap<Suspect, NonNullable<ChainLink['tested']> | 'none'>;

export interface FaultTrials {
  readonly tested: Tested;
  readonly trials: readonly EditTrial[];
}

/** The faults that a token adds have no entry in the document, so they aren't suspects. */
export function suspectsOf({ chain }: Failure, { plan, result, input }: Subject): readonly Suspect[] {
  const { links = [], suspects = [] } = chain ?? {};
  const indexes = new Map(withAddresses(plan.timeline).map(({ address, index }) => [address, index]));
  const indexOf = ({ fault = -1 }: ChainLink): number =>
    indexes.get(result.faults[fault]?.key?.address ?? -1) ?? -1;
  return [
    ...groupBy(
      suspects.map(({ link }) => link),
      indexOf,
    ),
  ]
    .filter(([index]) => input.document.at(['timeline', index]) !== undefined)
    .map(([index, all]) => {
      const linked = links.filter((link) => link.fault !== undefined && indexOf(link) === index);
      return { index, faults: linked.length > 0 ? linked : all.slice(-1), isLinked: linked.length > 0 };
    })
    .toSorted((a, b) => Number(b.isLinked) - Number(a.isLinked));
}

/** Later entries are deleted first, so that the indexes of the others stay valid. */
export const without = (suspects: readonly Suspect[]): TrialEdit => ({
  vary: suspects.toSorted((a, b) => b.index - a.index).map(({ index }) => `timeline.${index}=null`),
});

export const TESTED = { removes: 'needed', eases: 'prolongs', none: 'none' } as const;

export function* testFaults(suspects: readonly Suspect[], trials: FailureTrials): Test<FaultTrials> {
  const tested = new Map<Suspect, NonNullable<ChainLink['tested']> | 'none'>();
  const found: EditTrial[] = [];
  for (const suspect of suspects) {
    const { effect, trial } = yield* trials.run(without([suspect]), suspect.isLinked);
    if (effect !== 'unknown') tested.set(suspect, trial?.tried.ms === 0 ? 'needed' : TESTED[effect]);
    if (trial !== undefined) found.push(trial);
  }
  const rest = [...tested].flatMap(([suspect, how]) => (how === 'needed' ? [] : suspect));
  const masked = yield* faultsBehind(rest, function* (some): Test<Effect> {
    const effect = yield* trials.screen(without(some));
    // A shorter wait is no news if one of these faults prolongs it by itself.
    return effect === 'eases' && some.some((one) => tested.get(one) === 'prolongs') ? 'none' : effect;
  });
  const { trial } = masked.length === 0 ? { trial: undefined } : yield* trials.run(without(masked), true);
  if (trial === undefined) return { tested, trials: found };
  for (const suspect of masked) tested.set(suspect, 'oneOf');
  return { tested, trials: [trial, ...found] };
}

/**
 * Adds the faults that the failure needs to the links. A fault whose deletion changed nothing leaves them only if
 * `hasOtherCause`, because a run can also miss an expectation both with a fault and without it.
 */
export function withTestedFaults(
  links: readonly ChainLink[],
  tested: Tested,
  hasOtherCause: boolean,
): ChainLink[] {
  const known = [...tested].filter(([, how]) => how !== 'none' || hasOtherCause);
  const replaced = new Set(known.flatMap(([{ faults }]) => faults));
  return inTraceOrder([
    ...links.filter((link) => !replaced.has(link)),
    ...known.flatMap(([{ faults }, how]) =>
      how === 'none' ? [] : faults.map((link) => ({ ...link, tested: how })),
    ),
  ]);
}
