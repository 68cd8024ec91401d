import type { EnsembleConfig, ServerSpec } from '../../../../protocol/config.ts';
import { NO_SESSION, type SessionId } from '../../../../protocol/ids.ts';
import { addTo, type Multimap } from '../../../../protocol/multimap.ts';
import type { QuorumPeerDetails } from '../../../../protocol/quorum-peer-view.ts';
import { lengthOfLogFile, sizeOfSnapshot, sizeOfTxn } from '../../../../protocol/storage/sizes.ts';
import type { ServerStats } from '../../../world/process/external/server-stats.ts';
import { sum } from '../../../kernel/numbers.ts';
import type { Micros } from '../../../kernel/time.ts';
import type { SimulatedServer } from '../../../world/process/simulated-server.ts';
import type { ProcessMetrics } from './server-metrics.ts';

/** A server as the people who run it see it, with four-letter words or the admin server. */
export interface MonitoredServer {
  readonly server: SimulatedServer;
  readonly spec: ServerSpec;
  readonly config: EnsembleConfig;
  /** The four-letter words that the server answers. `*` stands for all. */
  readonly fourLetterWords: readonly string[];
  /** The version of ZooKeeper that the server runs. */
  readonly version: string;
  /** The real port on which the server's clients connect. */
  readonly port: number;
  readonly stats: ServerStats;
  /** How many connections external clients have closed without the server noticing. `stats` no longer has them. */
  readonly abandoned: number;
  readonly process: ProcessMetrics;
  readonly now: Micros;
  /** The real time in ms, on the clock that `stats` uses. */
  readonly realMs: number;
}

/** A server that answers clients. */
export interface ServingServer extends MonitoredServer {
  readonly details: QuorumPeerDetails;
}

/** Undefined if the server runs no ZooKeeperServer at the moment. */
export function serving(monitored: MonitoredServer): ServingServer | undefined {
  const { details } = monitored.server;
  return details?.isServing === true || details?.isReadOnly === true ? { ...monitored, details } : undefined;
}

/** ServerStats.reset, as `srst` calls it. It also resets the metrics of the whole process. */
export function resetStatistics({ stats, process }: MonitoredServer): void {
  stats.reset();
  stats.connectRequests = 0;
  stats.bytesReceived = 0;
  process.reset();
}

/**
 * ServerCnxnFactory.getNumAliveConnections, which includes the connections whose clients have hung up unnoticed.
 * Differs: the lists of connections, as in `cons`, leave those out.
 */
export const aliveConnections = ({ stats, abandoned }: MonitoredServer): number =>
  stats.connections.size + abandoned;

/** Whether ZooKeeperServerMain would start it, and not QuorumPeerMain. */
export const isStandalone = ({ server }: MonitoredServer): boolean => server.peer?.view.isStandalone === true;

export const MODES = {
  LEADING: 'leader',
  FOLLOWING: 'follower',
  OBSERVING: 'observer',
  LOOKING: 'looking',
} as const;

/** ServerStats.Provider.getState. */
export function modeOf(server: ServingServer): string {
  const { isReadOnly, serverState } = server.details;
  if (isReadOnly) return 'read-only';
  return isStandalone(server) ? 'standalone' : MODES[serverState];
}

/** The voters of the server's last committed configuration (QuorumPeer.getVotingView). A standalone server has none. */
export function voters(monitored: ServingServer): readonly ServerSpec[] {
  const servers = isStandalone(monitored) ? [] : (monitored.server.peer?.configuration.servers ?? []);
  return servers.filter(({ learnerType }) => learnerType === 'PARTICIPANT');
}

/** The lines of /zookeeper/config. */
export function configuration({ details }: ServingServer): readonly string[] {
  const data = details.znodes.find(({ path }) => path === '/zookeeper/config')?.data;
  return data === undefined || data === null ? [] : new TextDecoder().decode(data).split('\n');
}

/** DataTree.getNodeCount: the root is there twice, as `` and `/`. */
export const nodeCount = ({ details }: ServingServer): number => details.znodes.length + 1;

/** DataTree.approximateDataSize. */
export const approximateDataSize = ({ details }: ServingServer): number =>
  sum(details.znodes.map(({ path, data }) => path.length + (data?.length ?? 0)));

/** DataTree.getEphemerals. */
export function ephemerals({ details }: ServingServer): Multimap<SessionId, string> {
  const owned = details.znodes.filter(({ ephemeralOwner }) => ephemeralOwner !== NO_SESSION);
  return grouped(owned, ({ ephemeralOwner, path }) => [ephemeralOwner, path]);
}

/** The watches of getData, exists and addWatch (DataTree.dataWatches). Commands that list watches show only these. */
const dataWatches = ({ details }: ServingServer): QuorumPeerDetails['watches'] =>
  details.watches.filter(({ kind }) => kind !== 'children');

/** DataTree.getWatchCount. Watches of addWatch are in both tables. */
export const watchCount = ({ details }: ServingServer): number =>
  sum(details.watches.map(({ kind }) => (kind.startsWith('persistent') ? 2 : 1)));

export const watchedPaths = (server: ServingServer): Multimap<SessionId, string> =>
  grouped(dataWatches(server), ({ sessionId, path }) => [sessionId, path]);

export const watchingSessions = (server: ServingServer): Multimap<string, SessionId> =>
  grouped(dataWatches(server), ({ sessionId, path }) => [path, sessionId]);

/** The bytes of all files in the data directory. */
export function dataDirSize({ server, config }: MonitoredServer): number {
  const { logs, snapshots } = server.disk.durableState();
  const sizes = logs.map(({ records, isCut }) => {
    const bytes = sum(records.map(sizeOfTxn));
    return lengthOfLogFile(bytes, isCut === true ? 0 : config.preAllocSize);
  });
  return sum([...sizes, ...snapshots.map(sizeOfSnapshot)]);
}

function grouped<Element, Key, Value>(
  elements: readonly Element[],
  entryOf: (element: Element) => readonly [Key, Value],
): Multimap<Key, Value> {
  const groups: Multimap<Key, Value> = new Map();
  for (const element of elements) addTo(groups, ...entryOf(element));
  return groups;
}
