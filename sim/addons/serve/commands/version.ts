import { versionIn as namedVersion } from '../../../../protocol/release/release.ts';
import { compareVersions, DEFAULT_VERSION } from '../../../../protocol/release/versions.ts';
import { VERSION } from '../../../run/version.ts';

/** The version in the name of a release, such as `3.8.0,-ZOOKEEPER-4537`. */
export const versionIn = (release?: string): string => namedVersion(release) ?? DEFAULT_VERSION;

export const isSince = (version: string, first: string): boolean => compareVersions(version, first) >= 0;

/** Version.getFullVersion. Monitoring reads the version before the first `-`, and some tools the date. */
export function fullVersion(version: string): string {
  const built = isSince(version, '3.7.0') ? '2026-01-01 00:00 UTC' : '01/01/2026 00:00 GMT';
  return `${version}-zabsim-${VERSION}, built on ${built}`;
}
