/** All that Zabsim says about the releases of a known defect. `history`, `logs` and the reports of runs share it. */
import { behaviourOf } from '../../protocol/release/behaviours.ts';
import {
  behavioursOf,
  behavioursWith,
  factsOf,
  fixedIn,
  ISSUES,
  type Release,
  settingFor,
  versionIn,
  versionsWith,
} from '../../protocol/release/release.ts';
import { NEWEST, type VersionRange, VERSIONS } from '../../protocol/release/versions.ts';
import { joinNeighbours } from '../../sim/kernel/join-neighbours.ts';
import { listed } from '../../sim/kernel/numbers.ts';

/** Which releases have the defect, and whether an upgrade from `release` helps, in whole sentences. */
export function releasesText(issue: string, release?: string): string {
  const setting = settingFor(issue);
  const versions = versionsText(versionsWith(issue)) + (setting === undefined ? '' : `, with ${setting}`);
  return `Releases with this defect: ${versions}. ${upgradeText(issue, release)}`;
}

/** The issues of the simulated behaviours that a release has, each once. */
export const issuesOf = (release: Release): readonly string[] => [
  ...new Set(behavioursOf(release).map((behaviour) => behaviourOf(behaviour).issue)),
];

export const harmsUpgrades = (issue: string): boolean =>
  behavioursWith(issue).some((behaviour) => behaviour.harmsUpgrades);

function upgradeText(issue: string, release: string | undefined): string {
  if (harmsUpgrades(issue)) return 'It shows only after an upgrade from one of these.';
  const repaired = repairsOf(issue, release);
  if (!isInNewest(issue))
    return repaired.length === 0
      ? 'Later releases do not have it.'
      : `It is repaired in ${listed(repaired)}.`;
  return repaired.length === 0
    ? `The newest release, ${NEWEST}, still has it, so an upgrade is no cure.`
    : `It is repaired in ${listed(repaired)}, but the newest release, ${NEWEST}, has it again.`;
}

/** A short form of `releasesText`, such as `fixed in 3.5.10 and 3.6.3`. */
export function fixedText(issue: string, release?: string): string {
  const repaired = repairsOf(issue, release);
  if (repaired.length > 0)
    return `fixed in ${listed(repaired)}${isInNewest(issue) ? `, but ${NEWEST} has it too` : ''}`;
  return isInNewest(issue)
    ? 'not fixed in the newest release'
    : `only in ${versionsText(versionsWith(issue))}`;
}

const isInNewest = (issue: string): boolean => versionsWith(issue).includes(NEWEST);

/**
 * The releases that repair a defect. Returns none if the user's release is unknown and the newest release has the
 * defect again, because a repair in an old branch would not help that user.
 */
export const repairsOf = (issue: string, release: string | undefined): readonly string[] =>
  isInNewest(issue) && versionIn(release) === undefined ? [] : fixedIn(issue, release);

/** Whether `issue` came with a partial repair of `other`, and does the same harm. */
export const replaces = (issue: string, other: string): boolean =>
  factsOf(issue).sameHarmAs?.includes(other) === true;

/** The defects that replace `issue` in this version. */
export const successorsIn = (version: string, issue: string): readonly string[] =>
  ISSUES.filter((one) => replaces(one, issue) && versionsWith(one).includes(version));

/** Versions as people say them: `up to 3.3.4, 3.4.0–3.4.3`, `3.4.0 and newer`, `all`. */
export function versionsText(versions: readonly string[]): string {
  const singles = VERSIONS.filter((one) => versions.includes(one)).map((one) => ({ first: one, last: one }));
  const ranges = joinNeighbours(singles, ({ first, last }, next) =>
    VERSIONS[VERSIONS.indexOf(last) + 1] === next.first ? { first, last: next.last } : undefined,
  );
  return ranges.length === 0 ? 'none' : ranges.map(rangeText).join(', ');
}

function rangeText({ first, last }: VersionRange): string {
  const isOldest = first === VERSIONS[0];
  const isNewest = last === VERSIONS.at(-1);
  if (isOldest && isNewest) return 'all';
  if (isOldest) return `up to ${last}`;
  if (isNewest) return `${first} and newer`;
  return first === last ? first : `${first}–${last}`;
}
