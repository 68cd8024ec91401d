/**
 * Finds the faults that a failure needs, by runs without them, and puts them into its chain.
 *
 * The candidates are the faults that the trace shows on the way to the failure, and the last other ones. Each is
 * removed alone. Those that seem innocent are then removed together, because they may mask each other.
 *
 * Example: a crash takes a voter away, a partition then cuts off another, and a pause delays the election afterwards.
 * The outage is gone without the crash or without the partition, so both are `needed`. Without the pause it is only
 * shorter, so the pause `prolongs` it.
 */
import { defined } from '../../../protocol/assert.ts';
import type { TimelineEntry } from '../../../sim/model/plan/fault-plan.ts';
import { inTraceOrder } from '../../../sim/explain/facts/links.ts';
import { withAddresses } from '../../../sim/world/faults/timeline.ts';
import type { Chain, ChainLink } from '../../../sim/model/trace/chain.ts';
import { LEFT, SEEDS, type Change } from '../../series/experiment.ts';
import type { Failure, Measure, Subject, Test } from './failures.ts';
import { faultsBehind } from './fault-sets.ts';

type Tested = ReadonlyMap<ChainLink, NonNullable<ChainLink['tested']>>;

/** The links of the failure's chain, with the faults that runs have confirmed in place of those of the trace. */
export function* withNeededFaults(failure: Failure, subject: Subject): Test<Chain['links']> {
  const { links } = failure.chain;
  const tested = yield* testedFaults(failure, subject);
  // The faults of the trace stay, unless the runs have found what the failure needs.
  const isComplete = [...tested.values()].some((how) => how !== 'prolongs');
  const isTested = (link: ChainLink): boolean => [...tested.keys()].some(({ fault }) => fault === link.fault);
  return inTraceOrder([
    ...links.filter((link) => link.fault === undefined || !(isComplete || isTested(link))),
    ...[...tested].map(([cause, how]) => ({
      ...cause,
      tested: how,
    })),
  ]);
}

function* testedFaults(failure: Failure, subject: Subject): Test<Tested> {
  const { chain, length } = failure;
  const tested = new Map<ChainLink, NonNullable<ChainLink['tested']>>();
  const isLinked = ({ fault }: ChainLink): boolean => chain.links.some((link) => link.fault === fault);
  // Without one step of a rollout, the next comes sooner. The failure would only move, and seem to be gone.
  const suspects = (chain.suspects ?? []).filter(
    (one) => isLinked(one) || entryOf(one, subject)?.fault.kind !== 'rollout',
  );
  const without = function* (faults: readonly ChainLink[], { amount, amountIn }: Measure, left: number) {
    // A fault that is no link may only have shifted the timing, so further seeds have to agree.
    const claim = { amount, amountIn, left, seeds: faults.some(isLinked) ? SEEDS.own : SEEDS.some };
    return yield* subject.experiment.test({ ...claim, change: changeWithout(faults, subject) });
  };
  const rest: ChainLink[] = [];
  for (const fault of suspects) {
    const { is, pairs } = yield* without([fault], failure, LEFT.gone);
    if (pairs.length === 0) return new Map();
    if (is === 'confirmed') tested.set(fault, 'needed');
    else if (is === 'refuted' && pairs.length === 1) rest.push(fault);
  }
  const masked = yield* faultsBehind(rest, function* (faults) {
    return (yield* without(faults, failure, LEFT.gone)).is;
  });
  for (const fault of rest)
    if (masked.includes(fault)) tested.set(fault, 'oneOf');
    else if (length && (yield* without([fault], length, LEFT.shorter)).is === 'confirmed')
      tested.set(fault, 'prolongs');
  return tested;
}

function changeWithout(faults: readonly ChainLink[], { plan, result }: Subject): Change {
  const indexes = faults.flatMap(({ fault }) => fault ?? []).toSorted((a, b) => a - b);
  const withheld = indexes.map((index) => defined(result.faults[index]?.key, 'the key of a fault'));
  return { key: `without ${indexes.join()}`, plan, withheld };
}

const entryOf = ({ fault = -1 }: ChainLink, { plan, result }: Subject): TimelineEntry | undefined =>
  withAddresses(plan.timeline).find(({ address }) => address === result.faults[fault]?.key?.address)?.entry;
