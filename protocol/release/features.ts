import { compareVersions } from './versions.ts';

/** What a release does differently on purpose, by the first version that does. Defects are in `behaviours.ts`. */
export const FEATURES = {
  /** `autopurge.purgeInterval` takes a unit (QuorumPeerConfig.parseProperties, Time.parseTimeInterval). */
  purgeUnits: '3.10.0',
  /** A server line may end in a TLS port (QuorumServer.initializeWithAddressString). */
  tlsPortsInLines: '3.10.0',
  /** A TLS port gets Netty unless serverCnxnFactory names another class (ServerCnxnFactory.createFactory). */
  choosesNetty: '3.10.0',
  /** The AdminServer starts only with admin.enableServer=true (AdminServerFactory.createAdminServer). */
  adminServerIsOptIn: '3.10.0',
  /** The Java client dials the first address of a name instead of a random one (HostConnectionManager.resolve). */
  dialsFirstAddress: '3.10.0',
  /** The provider for Prometheus has TLS, other metric names and no default port (PrometheusMetricsProvider). */
  newPrometheus: '3.10.0',
  /** The jars are compiled for Java 17. Older ones run on Java 8. */
  needsJava17: '3.10.0',
} as const;

export const hasFeature = (version: string, feature: keyof typeof FEATURES): boolean =>
  compareVersions(version, FEATURES[feature]) >= 0;
