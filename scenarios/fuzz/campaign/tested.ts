/** Adds up what the runs of a user's scenario have tested. The sum does not depend on the order in which they end. */
import { groupBy } from '../../../sim/kernel/groups.ts';
import { distinctCalls, distinctErrors } from '../../../sim/model/trace/java-evidence.ts';
import type { PartOutcome } from '../../../sim/model/trace/outcome.ts';
import { distinctAddresses } from '../../../sim/model/trace/unreachable.ts';
import { sumOf } from '../../series/sum.ts';
import type { Tested } from '../../stored/tested.ts';
import { joinStruck } from '../added-faults/struck.ts';

export function joinTested(sum: Tested | undefined, more: Tested | undefined): Tested | undefined {
  const both = [sum ?? [], more ?? []].flat().sort((a, b) => a.index - b.index);
  if (both[0] === undefined) return undefined;
  const unreachable = distinctAddresses(both.flatMap((tested) => tested.unreachable ?? []));
  const swallowed = distinctErrors(both.flatMap((tested) => tested.swallowed ?? []));
  const unshared = [...new Set(both.flatMap((tested) => tested.unshared ?? []))].sort();
  const [leastControlled] = both
    .flatMap((tested) => tested.leastControlled ?? [])
    .sort((a, b) => b.calls - a.calls || a.index - b.index);
  const repeated = both.flatMap(({ repeatable }) => repeatable ?? []);
  const struck = both.flatMap((tested) => tested.struck ?? []);
  const { sabotages } = both.find((tested) => tested.sabotages && !tested.noticesNothing) ?? both[0];
  return {
    index: both[0].index,
    parts: sorted(sumOf(both)),
    uncontrolled: distinctCalls(both.flatMap(({ uncontrolled }) => uncontrolled)),
    ...(leastControlled && { leastControlled }),
    ...(repeated.length > 0 && { repeatable: !repeated.includes(false) }),
    ...(swallowed.length > 0 && { swallowed }),
    ...(unshared.length > 0 && { unshared }),
    ...(both.every(({ cannotFail }) => cannotFail) && { cannotFail: true }),
    ...(sabotages && { sabotages }),
    ...(both.every(({ noticesNothing }) => noticesNothing) && { noticesNothing: true }),
    ...(unreachable.length > 0 && { unreachable }),
    ...(both.every(({ faults }) => faults !== undefined) && { faults: joinFaults(both) }),
    ...(struck.length === both.length && { struck: struck.reduce(joinStruck) }),
  };
}

const byKey = <Value>(map: ReadonlyMap<string, Value>): [string, Value][] =>
  [...map].sort(([a], [b]) => (a < b ? -1 : 1));

/** Adds each count to the total of its name, and returns the totals. */
export function addCounts(
  totals: Map<string, number>,
  counts: Readonly<Record<string, number>> = {},
): Map<string, number> {
  for (const [name, count] of Object.entries(counts)) totals.set(name, (totals.get(name) ?? 0) + count);
  return totals;
}

const joinFaults = (all: readonly Tested[]): Readonly<Record<string, number>> =>
  Object.fromEntries(byKey(all.map(({ faults }) => faults).reduce(addCounts, new Map<string, number>())));

/** Parts are sorted, because the order in which they first appear depends on the order of the runs. */
const sorted = (parts: readonly PartOutcome[]): readonly PartOutcome[] =>
  byKey(groupBy(parts, ({ kind, name }) => `${kind} ${name}`)).flatMap(([, same]) => same);
