export const OLDEST = '3.0.0';
/** The newest release that Zabsim knows. A defect that no release has fixed lasts until this one. */
export const NEWEST = '3.10.0';
/** The release of a scenario or configuration that names none: the newest of the line that most people run. */
export const DEFAULT_VERSION = '3.9.7';
/** The oldest release that `--real` can run. */
export const OLDEST_REAL = '3.4.13';
export const NEWEST_3_8 = '3.8.8';

/** The released versions of ZooKeeper that Zabsim knows, oldest first. */
export const VERSIONS: readonly string[] = [
  ...[OLDEST, '3.0.1', '3.1.0', '3.1.1', '3.1.2', '3.2.0', '3.2.1', '3.2.2'],
  ...['3.3.0', '3.3.1', '3.3.2', '3.3.3', '3.3.4', '3.3.5', '3.3.6'],
  ...['3.4.0', '3.4.1', '3.4.2', '3.4.3', '3.4.4', '3.4.5', '3.4.6', '3.4.7', '3.4.8', '3.4.9'],
  ...['3.4.10', '3.4.11', '3.4.12', '3.4.13', '3.4.14'],
  ...['3.5.0', '3.5.1', '3.5.2', '3.5.3', '3.5.4', '3.5.5', '3.5.6', '3.5.7', '3.5.8', '3.5.9', '3.5.10'],
  ...['3.6.0', '3.6.1', '3.6.2', '3.6.3', '3.6.4', '3.7.0', '3.7.1', '3.7.2'],
  ...['3.8.0', '3.8.1', '3.8.2', '3.8.3', '3.8.4', '3.8.5', '3.8.6', '3.8.7', NEWEST_3_8],
  ...['3.9.0', '3.9.1', '3.9.2', '3.9.3', '3.9.4', '3.9.5', '3.9.6', DEFAULT_VERSION],
  NEWEST,
];

/**
 * A version as a package manager, an image, a file or a server names it: `v3.7.1`, `zookeeper-3.6.3`,
 * `3.4.13-2ubuntu1`, `3.5.7-cdh6.3.2`, `3.4.6.2.6.5.0-292`. An issue after a version is no suffix.
 */
const NAMED_VERSION =
  /^(?!.*\W(?:zookeeper|zabsim|cve-\d+)-\d+$)(?:(?:.*\W)?zookeeper[\W_]+(?:version\W+)?|release-)?v?(\d+\.\d+)(?:\.(\d+|x)|(?!\.\d))(?:[-+~.\s]\S.*)?$/i;

/** The lines that still get releases, and those that may follow. An unknown number in any other line is a typo. */
const OPEN_LINES = /^(?:3\.(?:[89]|1\d)|4\.\d)$/;

/**
 * The version that people mean by this name. `3.8` is the newest 3.8.x. The version may be newer than those that Zabsim
 * knows. Undefined if there is none.
 */
export function versionNamed(name: string): string | undefined {
  const [, line = '', patch = 'x'] = NAMED_VERSION.exec(name) ?? [];
  const isLine = patch.toLowerCase() === 'x';
  const number = `${line}.${isLine ? 0 : patch}`;
  const known = VERSIONS.findLast((version) => (isLine ? lineOf(version) === line : version === number));
  return known ?? (isNewerThanKnown(number) ? number : undefined);
}

const isNewerThanKnown = (version: string): boolean =>
  OPEN_LINES.test(lineOf(version)) && /\.[1-9]?\d$/.test(version) && !VERSIONS.includes(version);

/** The release that the simulator runs for a version. See unknown-releases.ts for what such a run proves. */
export const knownVersion = (version: string): string =>
  isNewerThanKnown(version) ? (nearestVersion(version) ?? NEWEST) : version;

/** The version that comes closest to one that does not exist: the last one before it. Undefined for other names. */
export function nearestVersion(name: string): string | undefined {
  const [, line, patch = '0'] = NAMED_VERSION.exec(name) ?? [];
  if (line === undefined) return undefined;
  return VERSIONS.findLast((version) => compareVersions(version, `${line}.${patch}`) <= 0) ?? VERSIONS[0];
}

/** `3.4.13` belongs to `3.4`. */
export const lineOf = (version: string): string => version.slice(0, version.lastIndexOf('.'));

/** All releases from `first` to `last`, including both. */
export interface VersionRange {
  readonly first: string;
  readonly last: string;
}

/** Returns a negative number if `a` has a lower version number than `b`. */
export function compareVersions(a: string, b: string): number {
  const left = a.split('.').map(Number);
  const right = b.split('.').map(Number);
  for (const [at, number] of left.entries()) {
    const difference = number - (right[at] ?? 0);
    if (difference !== 0) return difference;
  }
  return 0;
}

export const isInRange = (version: string, { first, last }: VersionRange): boolean =>
  compareVersions(first, version) <= 0 && compareVersions(version, last) <= 0;

export const ALL: readonly VersionRange[] = [{ first: OLDEST, last: NEWEST }];

/** The releases that Apache names in the advisories that came with 3.8.7 and 3.9.6. */
export const BEFORE_3_9_6: readonly VersionRange[] = [
  { first: '3.8.0', last: '3.8.6' },
  { first: '3.9.0', last: '3.9.5' },
];
