import { compareVersions, DEFAULT_VERSION } from '../../../protocol/release/versions.ts';

/** The features and checks of QuorumPeerConfig that depend on the release. */
export interface Rules {
  readonly version: string;
  /** The members may be in a file of their own, and their lines may have a client address. */
  readonly dynamicFiles: boolean;
  readonly severalAddresses: boolean;
  /** A blank after `:observer` does no harm. */
  readonly trimmedRoles: boolean;
  readonly differentPorts: boolean;
  readonly onlyFastElection: boolean;
  /** A boolean must be `true` or `false`. Older releases take everything but `true` for false. */
  readonly strictFlags: boolean;
  /** A port of 0 means any free port. In older releases, it means that no port is set. */
  readonly anyPort: boolean;
}

export function rulesOf(version = DEFAULT_VERSION): Rules {
  const since = (first: string): boolean => compareVersions(version, first) >= 0;
  return {
    version,
    dynamicFiles: since('3.5.0'),
    differentPorts: since('3.5.5'),
    severalAddresses: since('3.6.0'),
    trimmedRoles: since('3.6.0'),
    onlyFastElection: since('3.6.0'),
    strictFlags: since('3.7.0'),
    anyPort: since('3.9.0'),
  };
}

/** The keys that were added after 3.4, by the first release that has them. */
const NEWER_KEYS: readonly (readonly [string, RegExp])[] = [
  ['3.5.0', /^(dynamicConfigFile|standaloneEnabled|localSessions(Upgrading)?Enabled)$/],
  ['3.5.1', /^secureClientPort(Address)?$/],
  ['3.5.5', /^(sslQuorum(ReloadCertFiles)?|portUnification)$/],
  [
    '3.6.0',
    /^(clientPortListenBacklog|connectToLearnerMasterLimit|observerMasterPort|multiAddress\..+|metricsProvider\..+)$/,
  ],
  ['3.8.0', /^oraclePath$/],
  ['3.10.0', /^ssl\.(quorum\.)?(client\.keyStore|server\.trustStore)\./],
];

/** The release that this key needs, if it is newer than the one that reads the file. */
export const neededRelease = (key: string, { version }: Rules): string | undefined =>
  NEWER_KEYS.find(([first, keys]) => keys.test(key) && compareVersions(version, first) < 0)?.[0];
