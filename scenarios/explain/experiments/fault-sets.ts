/** Finds faults that mask each other: when one of them is removed, another still causes the failure. */
import type { Test } from './reruns.ts';
import { type Effect, helps } from './trials.ts';

/** Measures what deleting these faults does to the failure. */
type EffectWithout<Fault> = (faults: readonly Fault[]) => Test<Effect>;

/**
 * Returns the candidates that must be deleted together to help, or none if the runs can't decide. The caller has
 * already tried to delete each one alone.
 *
 * Example: two crashes together take the quorum away, and so does a partition alone. The failure is gone without the
 * partition and the first crash. The second crash can take the place of the first in that set, so all three count.
 */
export function* faultsBehind<Fault>(
  candidates: readonly Fault[],
  effectWithout: EffectWithout<Fault>,
): Test<readonly Fault[]> {
  if (candidates.length < 2 || !helps(yield* effectWithout(candidates))) return [];
  let fewest = candidates;
  for (const fault of candidates.toReversed()) {
    const fewer = fewest.filter((other) => other !== fault);
    const status = fewer.length < 2 ? 'none' : yield* effectWithout(fewer);
    if (helps(status)) fewest = fewer;
    // Give up if the runs cannot decide, because a harmless fault might otherwise stay in the set.
    else if (status === 'unknown') return [];
  }
  const found = new Set(fewest);
  for (const other of candidates)
    for (const member of fewest)
      if (!found.has(other) && helps(yield* effectWithout(fewest.with(fewest.indexOf(member), other))))
        found.add(other);
  return candidates.filter((fault) => found.has(fault));
}
