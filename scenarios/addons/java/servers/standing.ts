/** Every release has known defects. So a campaign on real servers sorts its failures, and only some of them fail it. */
import { allows, type Side, type Target } from '../../../fuzz/campaign/stored-fields.ts';
import type { Judged } from '../../../fuzz/campaign/judge.ts';
import type { Attribution, RerunCounts } from '../../../stored/failures.ts';

export type Standing = 'new' | 'repaired' | 'undecided' | 'both' | 'unexplained' | 'known';

/**
 * If both builds fail equally often, chance gives one of them the first 7 failures in less than 1 of 100 trials. So a
 * race that both builds have is rarely blamed on the patch.
 */
const FAILURES = 7;
const MIN_TRIES = 20;

/**
 * Two failures are enough if they are those of the first two tries. Chance gives that, and then none in the other
 * build, in about 1 of 1,000 trials. It matters for runs that never settle, which may take minutes each.
 */
export const failsOften = ({ seeds, failed }: RerunCounts[Side]): boolean =>
  failed >= (failed === seeds ? 2 : FAILURES);

export const otherSide = (side: Side): Side => (side === 'patch' ? 'baseline' : 'patch');

export function standingOf({ origin, trial, brokenBy }: Judged): Standing {
  if (origin === undefined) return brokenBy?.defects[0] === undefined ? 'unexplained' : 'known';
  if (origin === 'known' || origin === 'both') return origin;
  if (trial === undefined) return 'undecided';
  const other = trial[otherSide(origin)];
  if (other.failed > 0) return 'both';
  if (!failsOften(trial[origin])) return 'undecided';
  if (other.seeds < MIN_TRIES) return 'undecided';
  return origin === 'patch' ? 'new' : 'repaired';
}

export const knownDefectsOf = ({ defects, brokenBy }: Judged): readonly string[] =>
  defects ?? brokenBy?.defects ?? [];

type Options = Pick<Target, 'allowsKnown'> | undefined;

/** Such a failure cannot fail the campaign, so it is neither shrunk nor saved. */
export function isExcused({ origin, defects = [] }: Attribution, options: Options): boolean {
  if (origin === 'known') return allows(options?.allowsKnown, defects);
  return origin === 'both';
}

/** True for every failure of the simulator. */
export function failsCampaign(failure: Judged, options: Options): boolean {
  const standing = standingOf(failure);
  if (standing === 'known') return !allows(options?.allowsKnown, knownDefectsOf(failure));
  return standing === 'new' || standing === 'unexplained';
}
