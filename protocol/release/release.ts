import type { Behaviour, DefectFacts } from './behaviour.ts';
import { BEHAVIOUR_NAMES, behaviourOf, type BehaviourName } from './behaviours.ts';
import { UNSIMULATED_DEFECTS } from './unsimulated-defects.ts';
import { compareVersions, isInRange, knownVersion, lineOf, versionNamed, VERSIONS } from './versions.ts';

/** A release of ZooKeeper: whether it has each of the behaviours that differ between releases. */
export type Release = Readonly<Record<BehaviourName, boolean>>;

/** The name of the repaired model: the default release with its known defects repaired. No such ZooKeeper exists. */
export const REPAIRED = 'repaired';

export const isRepaired = (name = REPAIRED): boolean => name === REPAIRED;

/** The behaviours of the repaired model. */
export const DEFAULT_RELEASE: Release = releaseWith(() => false);

/** With its default settings. */
export const releaseOf = (version: string): Release =>
  releaseWith(
    ({ in: ranges, onlyWith }) =>
      onlyWith === undefined && ranges.some((releases) => isInRange(version, releases)),
  );

/** The repaired model with the defect that this issue describes, and with those that it needs. */
export function releaseWithIssue(issue: string): Release {
  const issues = [issue, ...(factsOf(issue).needs ?? [])];
  return releaseWith((behaviour) => issues.includes(behaviour.issue));
}

/** The behaviours of a release, in the order of the table. */
export const behavioursOf = (release: Release): readonly BehaviourName[] =>
  BEHAVIOUR_NAMES.filter((name) => release[name]);

/** All that an issue does, also if no simulated server has that defect. Empty for an unknown issue. */
export const behavioursWith = (issue: string): readonly Behaviour[] =>
  [...BEHAVIOUR_NAMES.map(behaviourOf), ...UNSIMULATED_DEFECTS].filter(
    (behaviour) => behaviour.issue === issue,
  );

export const factsOf = (issue: string): DefectFacts => behavioursWith(issue)[0] ?? {};

/** The CVE of a defect that Apache has published an advisory for. */
export const advisoryOf = (issue: string): string | undefined =>
  issue.startsWith('CVE-') ? issue : factsOf(issue).advisory;

/** The setting without which no release has the defect that this issue describes. */
export const settingFor = (issue: string): string | undefined => behavioursWith(issue)[0]?.onlyWith;

/** Every issue once, in the order of the table. */
export const ISSUES: readonly string[] = [...new Set(BEHAVIOUR_NAMES.map((name) => behaviourOf(name).issue))];

/** The versions with at least one behaviour of this issue, oldest first. */
export function versionsWith(issue: string): readonly string[] {
  const ranges = behavioursWith(issue).flatMap((behaviour) => behaviour.in);
  return VERSIONS.filter((version) => ranges.some((releases) => isInRange(version, releases)));
}

/**
 * The versions that repaired a defect, one for each branch: `3.5.10`, `3.6.3`. If `release` contains a version, older
 * versions are left out.
 */
export function fixedIn(issue: string, release = ''): readonly string[] {
  if (behavioursWith(issue).some(({ harmsUpgrades }) => harmsUpgrades)) return [];
  const affected = versionsWith(issue);
  const present = VERSIONS.findIndex((version) => partsOf(release).includes(version));
  return VERSIONS.filter((version, index) => {
    const isFirstWithout = !affected.includes(version) && affected.includes(VERSIONS[index - 1] ?? '');
    // A defect can begin in the middle of a branch, so that the first versions of the branch do not have it yet.
    const isIntroducedLater = affected.some(
      (other) => lineOf(other) === lineOf(version) && compareVersions(other, version) > 0,
    );
    return index > present && isFirstWithout && !isIntroducedLater;
  });
}

function releaseWith(isOn: (behaviour: Behaviour, name: BehaviourName) => boolean): Release {
  const entries = BEHAVIOUR_NAMES.map((name) => [name, isOn(behaviourOf(name), name)] as const);
  return Object.fromEntries(entries) as Release;
}

export interface UnknownRelease {
  /** The part of the name that is neither a version nor an issue. */
  readonly unknown: string;
}

/**
 * Finds a release by its name: a version (`3.4.13`, `3.4.13-2ubuntu1`, `3.4`), an issue (`ZOOKEEPER-1419`), or several
 * of these, separated by commas. Without a version, the issues are added to `repaired`. An issue with a minus sign is a
 * repaired defect: `3.4.13,-ZOOKEEPER-3911`.
 */
export function releaseNamed(text: string): Release | UnknownRelease {
  const release = NAMED.get(text) ?? parseRelease(text);
  if (NAMED.size >= MAX_NAMED) NAMED.clear();
  NAMED.set(text, release);
  return release;
}

/**
 * PERF: each server, client and checker of each run asks for its release, which took a twelfth of the time to shrink a
 * failure. A name always means the same, so runs cannot affect each other through this.
 */
const NAMED = new Map<string, Release | UnknownRelease>();
const MAX_NAMED = 256;

function parseRelease(text: string): Release | UnknownRelease {
  const parts = partsOf(text);
  const unknown = parts.find((part) => !isRelease(part));
  if (unknown !== undefined) return { unknown };
  const releases = parts.map((part) => (VERSIONS.includes(part) ? releaseOf(part) : releaseWithIssue(part)));
  return releaseWith(
    ({ issue }, name) => !parts.includes(`-${issue}`) && releases.some((release) => release[name]),
  );
}

/** The same name with the versions that were found: `3.4.13-2ubuntu1` is `3.4.13`, and `3.8` the newest 3.8.x. */
export const exactName = (text: string): string => namedParts(text).join(',');

/** The known version that such a name stands for. Undefined if it has only issues. */
export const versionIn = (text = ''): string | undefined =>
  partsOf(text).find((part) => VERSIONS.includes(part));

const partsOf = (text: string): readonly string[] => namedParts(text).map(knownVersion);

/** Servers add their date to their version: `3.4.14-4c25d48, built on 03/06/2019 16:18 GMT`. */
function namedParts(text: string): readonly string[] {
  const parts = text.replace(/, built on .*$/, '').split(',');
  return parts.map((part) => versionNamed(part.trim()) ?? part.trim());
}

/** The name of the same release with these defects repaired. */
export const withoutDefects = (release: string, issues: readonly string[]): string =>
  [release, ...issues.map((issue) => `-${issue}`)].join(',');

const isRelease = (text: string): boolean =>
  text === REPAIRED || VERSIONS.includes(text) || ISSUES.includes(text.replace(/^-/, ''));
