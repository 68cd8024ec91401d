/** The catalogue of what an upgrade or a downgrade changes that no run shows, such as defaults and file formats. */
import type { BehaviourName } from '../../../../protocol/release/behaviours.ts';
import { type FEATURES, hasFeature } from '../../../../protocol/release/features.ts';
import { releaseOf } from '../../../../protocol/release/release.ts';
import { compareVersions, lineOf } from '../../../../protocol/release/versions.ts';
import { settingOn } from '../../../../protocol/settings.ts';
import { prometheusPortOf, usesPrometheus } from '../../../format/zoo-cfg/metrics.ts';
import { hasClientTls, type OwnFile, propertyOf } from '../../../format/zoo-cfg/own-file.ts';
import { adminPort, hasAdminServer } from '../../../format/zoo-cfg/own-ports.ts';
import { PURGE_KEY } from '../../../format/zoo-cfg/purge-interval.ts';
import { ADMIN_PORT_QUESTION } from './platform/effects.ts';
import type { SideEffect } from './side-effect.ts';

interface Difference extends SideEffect {
  /** Whether a release is on the newer side of the difference. */
  readonly isNewer: (file: OwnFile) => boolean;
  readonly on: 'upgrade' | 'downgrade';
  readonly when?: (old: OwnFile, next: OwnFile) => boolean;
}

export const lacks = (file: OwnFile, key: string): boolean => propertyOf(file, key) === undefined;

/** The catalogue of releases has the boundary of what is simulated. Only other differences name a version. */
const without = (behaviour: BehaviourName) => (file: OwnFile) => !releaseOf(file.version)[behaviour];
const since = (first: string) => (file: OwnFile) => compareVersions(file.version, first) >= 0;
const has = (feature: keyof typeof FEATURES) => (file: OwnFile) => hasFeature(file.version, feature);

const isOn = (file: OwnFile, key: string): boolean => propertyOf(file, key)?.toLowerCase() === 'true';
const isOff = (file: OwnFile, key: string): boolean => !lacks(file, key) && !isOn(file, key);

const deletesNewContainers = ({ version, config }: OwnFile): boolean =>
  settingOn(version, config, 'containerMaxNeverUsedIntervalMs') > 0;
const leavesContainersToRelease = (...files: readonly OwnFile[]): boolean =>
  files.every(({ config }) => config.containerMaxNeverUsedIntervalMs === undefined);

const bothUsePrometheus = (...files: readonly OwnFile[]): boolean => files.every(usesPrometheus);
const hasHttpsMetrics = (file: OwnFile): boolean => prometheusPortOf(file).key.endsWith('.httpsPort');

const OPENS_ADMIN_PORT = {
  when: (_: OwnFile, next: OwnFile) => adminPort(next) > 0 && lacks(next, 'admin.serverPort'),
  text: 'The AdminServer opens port 8080. If another program has it, a standalone server exits, and a member runs without the AdminServer. admin.enableServer=false keeps it closed, and admin.serverPort moves it.',
  question: ADMIN_PORT_QUESTION,
};

const DIFFERENCES: readonly Difference[] = [
  {
    // ZooKeeperServerMain.runFromConfig and QuorumPeer.start.
    isNewer: hasAdminServer,
    on: 'upgrade',
    ...OPENS_ADMIN_PORT,
  },
  {
    // PrepRequestProcessor.pRequest2Txn.
    isNewer: since('3.5.3'),
    on: 'upgrade',
    when: (old, next) =>
      lineOf(old.version) === '3.5' && next.isDistributed && !next.lines.has('reconfigEnabled'),
    text: '`reconfig` is refused. It needs reconfigEnabled=true, and a user who may write /zookeeper/config.',
    question: 'whether anything calls `reconfig`',
  },
  {
    // EphemeralType.get.
    isNewer: since('3.5.4'),
    on: 'upgrade',
    when: (old, next) => old.version === '3.5.3' && lacks(next, 'emulate353TTLNodes'),
    text: 'The TTL znodes of 3.5.3 need extendedTypesEnabled=true and emulate353TTLNodes=true.',
    question: 'whether there are TTL znodes',
  },
  {
    // The client's default limit for a reply is ZKClientConfig.CLIENT_MAX_PACKET_LENGTH_DEFAULT.
    isNewer: without('clientsAcceptLongReplies'),
    on: 'upgrade',
    text: 'Java clients that are upgraded too, such as zkCli.sh, accept replies of 1 MB instead of 4 MB. -Djute.maxbuffer=4194304 on the client keeps the old limit.',
  },
  {
    isNewer: since('3.8.0'),
    on: 'upgrade',
    isOfApacheJars: true,
    text: "Apache's distribution logs with Logback, and ignores log4j.properties. Move its settings to logback.xml.",
  },
  {
    // FinalRequestProcessor.processRequest.
    isNewer: without('existsIgnoresAcl'),
    on: 'upgrade',
    when: (_, next) => propertyOf(next, 'skipACL') !== 'yes',
    text: '`exists` fails with NOAUTH unless the ACL of the znode lets the client read it.',
  },
  {
    // X509Util.createTrustManager.
    isNewer: since('3.9.0'),
    on: 'upgrade',
    when: (_, next) => (hasClientTls(next) || isOn(next, 'sslQuorum')) && lacks(next, 'fips-mode'),
    text: "FIPS mode is on, so Java's trust manager checks certificates instead of ZooKeeper's. fips-mode=false keeps the old check of host names.",
    question: 'whether the certificates pass in FIPS mode',
  },
  {
    // ZKDatabase.addCommittedProposal.
    isNewer: without('replayCrossesHoles'),
    on: 'upgrade',
    text: 'A server whose txn log has an old gap exits with "Committed proposal cached out of order". Upgrade the next server only when the last one serves.',
  },
  {
    isNewer: has('needsJava17'),
    on: 'upgrade',
    text: "The servers need Java 17 or later, and so do Java clients that are upgraded too. On an older Java they don't start.",
  },
  {
    // The constructor of ContainerManager.
    isNewer: deletesNewContainers,
    on: 'upgrade',
    when: leavesContainersToRelease,
    text: 'The leader deletes containers that are older than 5 minutes and never had a child, including existing ones. -Dznode.container.maxNeverUsedIntervalMs=0 keeps them.',
  },
  {
    // X509Util.allowReverseDnsLookup. Only ZKTrustManager looks names up, and FIPS mode doesn't use it.
    isNewer: since('3.10.0'),
    on: 'upgrade',
    when: (_, next) =>
      isOn(next, 'sslQuorum') &&
      isOff(next, 'fips-mode') &&
      !isOff(next, 'ssl.quorum.hostnameVerification') &&
      lacks(next, 'ssl.quorum.allowReverseDnsLookup'),
    text: "Servers no longer look up a peer's address in DNS to match it with the names in its certificate, so they may refuse each other. ssl.quorum.allowReverseDnsLookup=true keeps the lookup.",
    question: "whether the servers' certificates pass without a reverse lookup",
  },
  {
    // X509Util.createTrustManager.
    isNewer: since('3.10.0'),
    on: 'upgrade',
    when: (_, next) =>
      ['ssl', 'ssl.quorum'].some((ssl) => isOn(next, `${ssl}.ocsp`) && !isOn(next, `${ssl}.crl`)),
    text: 'The setting ocsp alone no longer turns on the check for revoked certificates. Set ssl.crl=true or ssl.quorum.crl=true beside it.',
    question: 'whether revoked certificates are still refused',
  },
  {
    // ZKAuditProvider.checkAuditState.
    isNewer: since('3.10.0'),
    on: 'upgrade',
    when: (_, next) =>
      isOn(next, 'audit.enable') &&
      propertyOf(next, 'audit.impl.class')?.endsWith('.Slf4jAuditLogger') === false,
    text: "A server that can't create the class in audit.impl.class exits before it opens any port.",
    question: 'whether the class in audit.impl.class loads',
  },
  {
    // Environment.list.
    isNewer: since('3.10.0'),
    on: 'upgrade',
    when: (_, { fourLetterWords }) => fourLetterWords.some((word) => ['envi', '*'].includes(word)),
    text: '`envi` calls its memory figures jvm.memory.* instead of os.memory.*.',
  },
  {
    // ZooKeeper.removeWatches and HostConnectionManager.resolve.
    isNewer: has('dialsFirstAddress'),
    on: 'upgrade',
    text: 'Java clients that are upgraded too dial only the first address of a name, so list each server in their connect strings. With a chroot, their removeAllWatches fails (ZABSIM-61).',
  },
  {
    // ZooKeeper's POM marks Netty as optional.
    isNewer: since('3.10.0'),
    on: 'upgrade',
    when: (_, next) => hasClientTls(next) || isOn(next, 'client.portUnification'),
    text: 'Java clients that are upgraded too no longer get Netty with ZooKeeper. For TLS, their builds must add io.netty:netty-handler.',
  },
  {
    // SaslServerPrincipal.WrapperInetSocketAddress.getHostName.
    isNewer: since('3.10.0'),
    on: 'upgrade',
    when: (_, { lines }) => [...lines.keys()].some((key) => key.startsWith('kerberos.')),
    text: "Java clients that are upgraded too no longer turn an IP address into a name for the server's Kerberos principal, unless they canonicalize host names. -Dzookeeper.sasl.client.allowReverseDnsLookup=true keeps the lookup.",
  },
  {
    // PrometheusMetricsProvider.Context and PrometheusRegistryDumper, with version 1 of Prometheus's Java client.
    isNewer: has('newPrometheus'),
    on: 'upgrade',
    when: bothUsePrometheus,
    text: 'Metrics for Prometheus get other names, so check your dashboards and alerts. Counters end in _total, the quantile 0.9 becomes 0.95, and some JVM metrics are renamed, such as jvm_memory_bytes_used to jvm_memory_used_bytes. Quantiles are updated only once a minute by default, and `mntr` no longer has the median of basic summaries.',
  },
  {
    // PrometheusMetricsProvider.start.
    isNewer: has('newPrometheus'),
    on: 'upgrade',
    when: (old, next) => bothUsePrometheus(old, next) && hasHttpsMetrics(next),
    text: 'metricsProvider.httpsPort takes effect. The metrics are no longer served over plain HTTP, unless metricsProvider.httpPort is the same port.',
    question: 'whether Prometheus reaches the metrics over HTTPS',
  },
  {
    // Time.parseTimeInterval multiplies in an int.
    isNewer: has('purgeUnits'),
    on: 'upgrade',
    when: (old, next) =>
      old.config.purgeInterval === 0 &&
      next.config.purgeInterval > 0 &&
      propertyOf(next, PURGE_KEY)?.startsWith('-') === true,
    text: `The negative ${PURGE_KEY} overflows to a positive interval (ZABSIM-60), so the servers start to delete old snapshots and txn logs. ${PURGE_KEY}=0 keeps purging off.`,
    question: 'whether the old snapshots and txn logs may be deleted',
  },
  {
    isNewer: has('newPrometheus'),
    on: 'downgrade',
    when: bothUsePrometheus,
    text: 'Metrics for Prometheus get their old names back, so check your dashboards and alerts. Counters lose the ending _total, the quantile 0.95 becomes 0.9, and some JVM metrics are renamed.',
  },
  {
    isNewer: has('newPrometheus'),
    on: 'downgrade',
    when: (old, next) => bothUsePrometheus(old, next) && hasHttpsMetrics(old),
    text: 'The metrics lose HTTPS. They are served over plain HTTP, without client certificates, on metricsProvider.httpPort or else on port 7000.',
    question: 'whether the metrics may be served without TLS',
  },
  {
    isNewer: deletesNewContainers,
    on: 'downgrade',
    when: leavesContainersToRelease,
    text: 'Containers that never had a child are no longer deleted. -Dznode.container.maxNeverUsedIntervalMs=300000 deletes them after 5 minutes, since 3.6.0.',
  },
  {
    // QuorumPeerConfig.writeDynamicConfig has put the TLS ports there.
    isNewer: has('tlsPortsInLines'),
    on: 'downgrade',
    when: ({ config }) =>
      config.reconfigEnabled && config.servers.some((one) => one.secureClientAddress !== undefined),
    text: "An older server can't read the TLS ports in the server lines of its dynamic configuration file, and exits. First remove them with `reconfig`.",
    question: 'the TLS ports in the dynamic configuration',
  },
  {
    // AdminServerFactory.createAdminServer.
    isNewer: has('adminServerIsOptIn'),
    on: 'downgrade',
    ...OPENS_ADMIN_PORT,
    when: (old, next) => adminPort(old) === 0 && OPENS_ADMIN_PORT.when(old, next),
  },
  {
    // SerializeUtils.deserializeTxn.
    isNewer: without('reconfigIsUnknown'),
    on: 'downgrade',
    text: 'A server cannot read the txns of create2, containers, TTL znodes and `reconfig`: with one in the log that it replays, it exits with "Unsupported Txn". No setting helps, so try the old release on a copy of the data.',
    question: 'whether the logs and the clients have operations of 3.5',
  },
  {
    // SnapStream.
    isNewer: since('3.6.0'),
    on: 'downgrade',
    when: (old) => Boolean(propertyOf(old, 'snapshot.compression.method')),
    text: 'A server cannot read compressed snapshots. First remove snapshot.compression.method, and wait until each server has written a new snapshot.',
    question: 'the start from compressed snapshots',
  },
  {
    isNewer: without('addWatchIsUnknown'),
    on: 'downgrade',
    text: 'Clients can no longer add persistent watches.',
  },
];

/** The side effects of going from the release of `old` to the release of `next`. */
export function releaseDifferences(old: OwnFile, next: OwnFile): readonly SideEffect[] {
  return DIFFERENCES.filter(({ isNewer, on, when }) => {
    const [older, newer] = on === 'upgrade' ? [old, next] : [next, old];
    return !isNewer(older) && isNewer(newer) && (when?.(old, next) ?? true);
  });
}
