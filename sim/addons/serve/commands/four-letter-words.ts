import { getHeapStatistics } from 'node:v8';
import { NO_SESSION, type SessionId } from '../../../../protocol/ids.ts';
import { formatZxid } from '../../../../protocol/zxid.ts';
import { sum } from '../../../kernel/numbers.ts';
import type { ConnectionStats } from '../../../world/process/external/connection-stats.ts';
import type { Sizes } from '../../../world/process/external/server-stats.ts';
import { connectionExpiries, sessionExpiries } from './expiries.ts';
import {
  aliveConnections,
  configuration,
  dataDirSize,
  ephemerals,
  isStandalone,
  modeOf,
  type MonitoredServer,
  nodeCount,
  resetStatistics,
  serving,
  type ServingServer,
  watchedPaths,
  watchingSessions,
} from './monitored-server.ts';
import { monitorValues } from './monitor-values.ts';
import { fullVersion, isSince } from './version.ts';

/**
 * The answer to a word (org.apache.zookeeper.server.command). Undefined as long as a part of its argument is missing:
 * only `stmk` has one.
 */
export function fourLetterAnswer(
  word: string,
  monitored: MonitoredServer,
  argument: Uint8Array,
): string | undefined {
  if (!isSince(monitored.version, FIRST_RELEASE[word] ?? '3.4.0')) return '';
  if (!isEnabled(word, monitored)) return `${word} is not executed because it is not in the whitelist.\n`;
  if (word === 'ruok') return 'imok';
  if (word === 'gtmk') return String(monitored.process.traceMask);
  if (word === 'stmk') return setTraceMask(monitored, argument);
  if (word === 'envi') return environment(monitored);
  const server = serving(monitored);
  if (server === undefined) return word === 'isro' ? 'null' : NOT_SERVING;
  return COMMANDS[word]?.(server);
}

/** The releases that introduced these words. An earlier release takes the word for a packet's length, and hangs up. */
const FIRST_RELEASE: Readonly<Record<string, string>> = { dirs: '3.5.1', hash: '3.6.0' };

/** FourLetterCommands.isEnabled. */
const isEnabled = (word: string, { fourLetterWords }: MonitoredServer): boolean =>
  fourLetterWords.includes('*') || fourLetterWords.includes(word);

/** Stores the mask for `gtmk`. The mask has no other effect, because a simulated server writes no log. */
function setTraceMask({ process }: MonitoredServer, argument: Uint8Array): string | undefined {
  if (argument.length < MASK_BYTES) return undefined;
  process.traceMask = new DataView(argument.buffer, argument.byteOffset).getBigInt64(0);
  return String(process.traceMask);
}
const MASK_BYTES = 8;

const NOT_SERVING = 'This ZooKeeper instance is not currently serving requests\n';

const COMMANDS: Readonly<Record<string, (server: ServingServer) => string>> = {
  isro: ({ details }) => (details.isReadOnly ? 'ro' : 'rw'),
  srvr: (server) => `${heading(server)}${statistics(server)}`,
  stat: (server) => `${heading(server)}Clients:\n${connections(server, counters)}\n${statistics(server)}`,
  cons: (server) => `${connections(server, (one) => `${counters(one)}${session(one, server)}`)}\n`,
  mntr: (server) =>
    lines(Object.entries(monitorValues(server)).map(([key, value]) => `zk_${key}\t${decimal(key, value)}`)),
  conf: (server) => `${lines(configurationLines(server))}${membership(server)}`,
  dump,
  dirs: (server) => lines(['datadir_size', 'logdir_size'].map((key) => `${key}: ${dataDirSize(server)}`)),
  wchs(server) {
    const watches = sum([...watchedPaths(server).values()].map(({ size }) => size));
    const [clients, paths] = [watchedPaths(server).size, watchingSessions(server).size];
    return `${clients} connections watching ${paths} paths\nTotal watches:${watches}\n`;
  },
  wchc: (server) => `${groups(watchedPaths(server))}\n`,
  wchp: (server) => `${groups(watchingSessions(server))}\n`,
  srst(server) {
    resetStatistics(server);
    server.process.proposals.reset();
    return 'Server stats reset.\n';
  },
  crst({ stats }) {
    for (const connection of stats.connections) connection.reset();
    return 'Connection stats reset.\n';
  },
  // Differs: ZooKeeper lists the digest of every 128th txn.
  hash: () => '',
};

const lines = (texts: readonly string[]): string => texts.map((text) => `${text}\n`).join('');

/** The keys whose values are doubles in Java. */
const decimal = (key: string, value: string | number): string =>
  typeof value === 'number' && DOUBLES.has(key) ? double(value) : String(value);
const DOUBLES: ReadonlySet<string> = new Set([
  'avg_latency',
  'avg_election_time',
  'connection_drop_probability',
]);
const double = (value: number): string => (Number.isInteger(value) ? `${value}.0` : String(value));

// ------------------------------------------------------------------------------------- srvr and stat

const heading = ({ version, details }: ServingServer): string =>
  `Zookeeper version: ${fullVersion(version)}\n${details.isReadOnly ? 'READ-ONLY mode; serving only read-only clients\n' : ''}`;

/** ServerStats.toString, and what StatCommand adds. */
function statistics(server: ServingServer): string {
  const { details, stats, process, version } = server;
  const { min, average, max } = stats.latencies;
  const usual = isSince(version, '3.6.0') ? double(average) : String(Math.floor(average));
  const mode = modeOf(server);
  return lines([
    `Latency min/avg/max: ${min}/${usual}/${max}`,
    `Received: ${stats.received}`,
    `Sent: ${stats.sent}`,
    `Connections: ${aliveConnections(server)}`,
    `Outstanding: ${stats.outstanding}`,
    `Zxid: ${formatZxid(details.lastProcessedZxid)}`,
    `Mode: ${mode}`,
    `Node count: ${nodeCount(server)}`,
    ...(mode === 'leader' ? [`Proposal sizes last/min/max: ${sizes(process.proposals)}`] : []),
  ]);
}

const sizes = ({ last, min, max }: Sizes): string => `${last}/${min}/${max}`;

// ------------------------------------------------------------------------------------- connections

const connections = ({ stats }: ServingServer, describe: (one: ConnectionStats) => string): string =>
  lines([...stats.connections].map((one) => ` /${one.address}[${one.isReading ? 1 : 0}](${describe(one)})`));

/** ServerCnxn.dumpConnectionInfo. */
const counters = ({ outstanding, received, sent }: ConnectionStats): string =>
  `queued=${outstanding},recved=${received},sent=${sent}`;

function session(connection: ConnectionStats, { server, realMs }: ServingServer): string {
  const { sessionId, lastOperation, timeOut, lastCxid, lastZxid, latencies } = connection;
  if (sessionId === NO_SESSION) return '';
  const established = Math.round(server.wallMs - (realMs - connection.establishedAt));
  return [
    `,sid=${sessionId},lop=${lastOperation},est=${established},to=${timeOut}`,
    lastCxid < 0 ? '' : `,lcxid=0x${lastCxid.toString(16)}`,
    `,lzxid=${lastZxid === undefined ? '0xffffffffffffffff' : formatZxid(lastZxid)}`,
    `,lresp=${Math.round(connection.lastResponseAt)},llat=${connection.lastLatency}`,
    `,minlat=${latencies.min},avglat=${Math.floor(latencies.average)},maxlat=${latencies.max}`,
  ].join('');
}

// ------------------------------------------------------------------------------------- conf and envi

/** ZooKeeperServer.dumpConf and QuorumZooKeeperServer.dumpConf. Left out are paths: simulated disks have none. */
function configurationLines(server: ServingServer): readonly string[] {
  const { config, spec, port, version } = server;
  const isNew = isSince(version, '3.5.0');
  const size = dataDirSize(server);
  return [
    `clientPort=${port}`,
    ...(isNew ? ['secureClientPort=-1', `dataDirSize=${size}`, `dataLogSize=${size}`] : []),
    `tickTime=${config.tickTime}`,
    `maxClientCnxns=${config.maxClientCnxns}`,
    `minSessionTimeout=${config.minSessionTimeout}`,
    `maxSessionTimeout=${config.maxSessionTimeout}`,
    ...(isSince(version, '3.6.0') ? ['clientPortListenBacklog=-1'] : []),
    `serverId=${isStandalone(server) ? 0 : spec.sid}`,
    ...(isStandalone(server)
      ? []
      : [
          `initLimit=${config.initLimit}`,
          `syncLimit=${config.syncLimit}`,
          'electionAlg=3',
          `electionPort=${spec.electionPort}`,
          `quorumPort=${spec.quorumPort}`,
          `peerType=${spec.learnerType === 'PARTICIPANT' ? 0 : 1}`,
        ]),
  ];
}

/** QuorumVerifier.toString, which has no line break at its end. */
const membership = (server: ServingServer): string =>
  isStandalone(server) || !isSince(server.version, '3.5.0')
    ? ''
    : `membership: \n${configuration(server).join('\n')}`;

/** Environment.list, without Java's system properties. */
const environment = ({ version, spec }: MonitoredServer): string =>
  lines([
    'Environment:',
    `zookeeper.version=${fullVersion(version)}`,
    `host.name=${spec.host}`,
    ...memory(version),
  ]);

/** The heap's size, which 3.10.0 renamed from `os.memory.*`. Differs: it's Node's heap, which all servers share. */
function memory(version: string): readonly string[] {
  if (!isSince(version, '3.5.0')) return [];
  const { total_heap_size: total, used_heap_size: used, heap_size_limit: max } = getHeapStatistics();
  const prefix = isSince(version, '3.10.0') ? 'jvm' : 'os';
  return Object.entries({ free: total - used, max, total }).map(
    ([name, bytes]) => `${prefix}.memory.${name}=${Math.floor(bytes / 2 ** 20)}MB`,
  );
}

// ------------------------------------------------------------------------------------- sessions and watches

/** DumpCommand. */
function dump(server: ServingServer): string {
  const owned = ephemerals(server);
  return [
    `SessionTracker dump:\n${sessions(server)}`,
    `ephemeral nodes dump:\nSessions with Ephemerals (${owned.size}):\n${groups(owned, ':')}`,
    isSince(server.version, '3.5.0') ? `Connections dump:\nConnections ${connectionExpiries(server)}` : '',
  ].join('');
}

/** Only the leader knows when sessions expire (LeaderSessionTracker and LearnerSessionTracker.dumpSessions). */
function sessions(server: ServingServer): string {
  const { details } = server;
  if (details.leader !== undefined) return `Session ${sessionExpiries(server, details.leader.sessions)}`;
  const known = details.sessions.toSorted((a, b) => Number(BigInt(a.sessionId) - BigInt(b.sessionId)));
  return lines([
    `Global Sessions(${known.length}):`,
    ...known.map(({ sessionId, timeOut }) => `${sessionId}\t${timeOut}ms`),
  ]);
}

/** Prints each key on a line, with its values indented below it. */
const groups = <Key extends SessionId | string>(
  values: ReadonlyMap<Key, ReadonlySet<string>>,
  end = '',
): string =>
  [...values]
    .map(([key, each]) => lines([`${key}${end}`, ...[...each].map((value) => `\t${value}`)]))
    .join('');
