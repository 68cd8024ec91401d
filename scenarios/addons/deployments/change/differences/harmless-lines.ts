/** The lines of a zoo.cfg that no run has, and that are known to be harmless. */
import { compareVersions } from '../../../../../protocol/release/versions.ts';
import { prometheusPortOf } from '../../../../format/zoo-cfg/metrics.ts';
import { type OwnFile, propertyOf, shareMachine } from '../../../../format/zoo-cfg/own-file.ts';
import { adminPort, portsOpenedTwice } from '../../../../format/zoo-cfg/own-ports.ts';
import { type Change, serversOf, sidsOf, type Version } from '../change.ts';
import { isUserPort, type Judgement } from './judgement.ts';

/** A key in the files of one server. A system property of ZooKeeper counts as a line. */
export interface ChangedKey {
  readonly key: string;
  readonly old: OwnFile;
  readonly next: OwnFile;
}

export type LineJudge = (line: ChangedKey, change: Change) => Judgement;

export const valuesOf = ({ key, old, next }: ChangedKey): readonly (string | undefined)[] =>
  [old, next].map((file) => propertyOf(file, key));

export const isChanged = (line: ChangedKey): boolean => new Set(valuesOf(line)).size > 1;

type Values = readonly (readonly [keys: RegExp, values: RegExp])[];

const isAmong = (rows: Values, { key, next }: ChangedKey): boolean => {
  const value = propertyOf(next, key);
  return rows.some(([keys, values]) => keys.test(key) && (value === undefined || values.test(value)));
};

const FLAG = /^(true|false)$/;

const IN_ANY_RELEASE: Values = [
  // These only change what is logged or counted.
  [/^(fsync\.warningthresholdms|jvm\.pause\..+|leader\.ackLoggingFrequency)$/, /^([1-9]\d*|true|false|)$/],
  [/^(audit\.enable|(pathStats|messageTracker)\.enabled)$/, /^(\d+|true|false|)$/],
  [/^metricsProvider\.exportJvmInfo$/, FLAG],
  [/^admin\.idleTimeout$/, /^[1-9]\d{3,6}$/],
  // A server works with any of these sizes of its pools and caches.
  [/^(nio\.num(Selector|Worker)|commitProcessor\.numWorker)Threads$/, /^([1-9]|[1-5]\d|6[0-4])$/],
  [/^max(GetChildren)?ResponseCacheSize$/, /^\d{1,4}$/],
];

/** Another release may do something else with these, which only real servers show. */
const IN_ONE_RELEASE: Values = [
  // SnapStream reads each snapshot as its file name says. Snappy needs a library with native code.
  [/^snapshot\.compression\.method$/, /^(gz)?$/],
  [/^(leader|learner)\.closeSocketAsync$/, /^true$/],
];

const hasHarmlessValue: LineJudge = (line, { before, after }) =>
  isAmong(IN_ANY_RELEASE, line) ||
  (before.release === after.release && isChanged(line) && isAmong(IN_ONE_RELEASE, line));

/** Without keep-alive, a firewall may drop an idle connection, such as that for elections, and no run has one. */
const keepsConnectionsAlive: LineJudge = (line) => {
  const [old, next] = valuesOf(line).map((value) => value?.toLowerCase() === 'true');
  return /^(t|clientT)cpKeepAlive$/.test(line.key) && (next === true || old === false);
};

/** The limits with their defaults. */
const LIMITS: ReadonlyMap<string, number> = new Map([
  ['maxCnxns', 0],
  ['request_throttle_max_requests', 0],
  ['connection_throttle_tokens', 0],
  ['clientPortListenBacklog', 50],
  ['leader.maxConcurrentSnapSyncs', 10],
  ['leader.maxConcurrentDiffSyncs', 100],
]);

/** A higher limit refuses less. 0 means no limit only for the keys whose default is 0. */
const raisesLimit: LineJudge = (line, { before, after }) => {
  const usual = LIMITS.get(line.key);
  if (usual === undefined || before.release !== after.release) return false;
  const [old = NaN, next = NaN] = valuesOf(line)
    .map((value = String(usual)) => (/^(0|[1-9]\d{0,8})$/.test(value) ? Number(value) : NaN))
    .map((limit) => (limit === 0 && usual === 0 ? Infinity : limit));
  return next > old;
};

/** One port in all files is enough only if each server has a network of its own. */
function haveOwnPorts(version: Version): boolean {
  if (version.deployment) return serversOf(version).every(({ container }) => !container.usesHostNetwork);
  const sids = sidsOf(version.config);
  return sids.every((one) =>
    sids.every((other) => one === other || !shareMachine(one, other, version.files)),
  );
}

const canOpen = (port: string, { next }: ChangedKey, { after }: Change): boolean =>
  isUserPort(port) && haveOwnPorts(after) && portsOpenedTwice(next).length === 0;

/**
 * The side effects tell of an AdminServer that goes, or that a release brings. A member that cannot open its port
 * only logs that (QuorumPeer.start), but a standalone server exits.
 */
const ofAdminServer: LineJudge = (line, change) => {
  if (!/^admin\.(enableServer|serverPort)$/.test(line.key)) return false;
  const [old, next] = [adminPort(line.old), adminPort(line.next)];
  if (!isChanged(line) || [0, old].includes(next)) return true;
  return (
    line.next.isDistributed &&
    canOpen(String(next), line, change) &&
    `The AdminServer then listens on port ${next}, if that is free.${old > 0 ? ` Whatever asks port ${old} must follow.` : ''}`
  );
};

const PROMETHEUS = 'org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider';

/** Apache's distribution has the provider since 3.6, and Kafka's has none. A server exits if it cannot start it. */
const ofPrometheus: LineJudge = (line, change) => {
  if (!/^metricsProvider\.(className|httpPort|httpHost)$/.test(line.key)) return false;
  const { old, next } = line;
  const valueOf = (key: string, file = next): string | undefined =>
    propertyOf(file, `metricsProvider.${key}`);
  if (!isChanged(line) && change.before.release === change.after.release) return true;
  if (valueOf('className') === undefined)
    return valueOf('className', old) === PROMETHEUS
      ? 'Prometheus then gets no metrics from the servers.'
      : true;
  const { port } = prometheusPortOf(next);
  const hasJars = serversOf(change.after).every(({ image }) => image?.hasPrometheus);
  return (
    valueOf('className') === PROMETHEUS &&
    compareVersions(next.version, '3.6.0') >= 0 &&
    hasJars &&
    port !== undefined &&
    (valueOf('httpHost') ?? '0.0.0.0') === '0.0.0.0' &&
    canOpen(port, line, change) &&
    `The runs assume that port ${port} is free for the metrics${change.after.deployment ? '' : ", and that the servers have the jars of Apache's distribution"}. Otherwise a server exits at its start.`
  );
};

export const HARMLESS_LINES: readonly LineJudge[] = [
  hasHarmlessValue,
  keepsConnectionsAlive,
  raisesLimit,
  ofAdminServer,
  ofPrometheus,
];
