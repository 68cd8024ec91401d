import type { LearnerType } from './packets.ts';
import type { Sid } from './ids.ts';
import { type ServerSettings, withDefaults } from './settings.ts';

/** The configuration of an ensemble. A scenario or a zoo.cfg may set all of it. */
export interface EnsembleConfig extends ServerSettings {
  readonly servers: readonly ServerSpec[];
  /** For hierarchical quorums. Every participant is in exactly one group. */
  readonly groups?: ReadonlyMap<number, readonly Sid[]>;
  /** For hierarchical quorums. The default weight is 1. */
  readonly weights?: ReadonlyMap<Sid, number>;
  readonly constants?: Constants | undefined;
}

/**
 * Numbers that no setting of ZooKeeper can lower. With small ones, a short run gets to behaviour that otherwise takes
 * a large tree or many txns.
 */
export const CONSTANTS = {
  committedLog:
    'The txns that a server keeps in memory for learners. Default: `commitLogCount`, which is at least 500.',
  snapshotNodes: 'The znodes that a snapshot reads before other threads may run. Default: `64`.',
  snapshotInsideTxn:
    'Starts a snapshot in the middle of a txn, at the Nth possible point, if further txns come in time. Each txn has three points, plus one for each of its operations. Default: between txns.',
  senderPackets:
    'The packets that the leader writes to a learner before other threads may run. Default: `64`.',
  setWatchesLength:
    'The size at which the Java and Go clients begin another `setWatches`. Default: `131072`.',
} as const;

export type Constants = { readonly [Name in keyof typeof CONSTANTS]?: number | undefined };

/** A line `server.N=host:quorumPort:electionPort[:role][;clientPort][;secureClientPort]`. */
export interface ServerSpec {
  readonly sid: Sid;
  readonly host: string;
  readonly quorumPort: number;
  readonly electionPort: number;
  readonly clientPort: number;
  readonly learnerType: LearnerType;
  /** It is not in the first configuration of the other servers. A reconfiguration can add it. */
  readonly joins?: true | undefined;
  /** Its own zoo.cfg has 0.0.0.0 in this line. `host` is the name that the other servers use. */
  readonly wildcard?: true | undefined;
  /** The client address in a dynamic configuration. Undefined if clientPort is a separate setting. */
  readonly clientAddress?: string | undefined;
  /** The TLS address in its line, since 3.10.0. Simulated clients have no TLS, and always dial `clientPort`. */
  readonly secureClientAddress?: string | undefined;
}

export const DEFAULT_CONFIG: ServerSettings = withDefaults({});

/**
 * The opposite of QuorumPeerConfig.isDistributed: whether a server with this configuration runs without a QuorumPeer.
 * Differs: one voter with observers, or with servers that a reconfiguration will add, is an ensemble. ZooKeeper needs
 * standaloneEnabled=false for both.
 */
export const isStandalone = (config: Pick<EnsembleConfig, 'servers' | 'standaloneEnabled'>): boolean =>
  config.standaloneEnabled && config.servers.length === 1;

export const quorumAddress = (spec: ServerSpec): string => `${spec.host}:${spec.quorumPort}`;
export const electionAddress = (spec: ServerSpec): string => `${spec.host}:${spec.electionPort}`;
export const clientAddress = (spec: ServerSpec): string => `${spec.host}:${spec.clientPort}`;
export const hostIn = (address: string): string => address.slice(0, address.lastIndexOf(':'));

/** QuorumServer.delimitedHostString: an IPv6 address is in brackets. */
export const delimitedHost = (host: string): string =>
  host.includes(':') && !host.startsWith('[') ? `[${host}]` : host;

/**
 * The order of these servers in a HashMap or HashSet, whose table doubles from 16 when it is three quarters full.
 * Differs: servers in the same bucket are sorted by their numbers.
 */
export function inHashOrder<Server extends { readonly sid: Sid }>(servers: readonly Server[]): Server[] {
  const buckets = Math.max(16, 2 ** Math.ceil(Math.log2(servers.length / 0.75)));
  const bucketOf = ({ sid }: Server): number => (sid ^ (sid >>> 16)) & (buckets - 1);
  return [...servers].sort((a, b) => bucketOf(a) - bucketOf(b) || a.sid - b.sid);
}

/** The data of /zookeeper/config (QuorumVerifier.toString): one line for each server, then the version. */
export function configText(
  config: Pick<EnsembleConfig, 'servers' | 'groups' | 'weights'> & { readonly version?: number },
): string {
  const servers = inHashOrder(config.servers).map(
    ({ sid, host, quorumPort, electionPort, learnerType, ...client }) =>
      `server.${sid}=${delimitedHost(host)}:${quorumPort}:${electionPort}:${learnerType.toLowerCase()}${clientPart(client)}`,
  );
  return [...servers, ...hierarchyLines(config), `version=${(config.version ?? 0).toString(16)}`].join('\n');
}

/** The end of a server line (QuorumServer.toString): nothing, `;PLAIN`, `;PLAIN;TLS` or `;;TLS`. */
const clientPart = ({
  clientAddress = '',
  secureClientAddress = '',
}: Pick<ServerSpec, 'clientAddress' | 'secureClientAddress'>): string =>
  `;${clientAddress};${secureClientAddress}`.replace(/;+$/, '');

/** QuorumHierarchical.toString also has the weights that are not set. */
function hierarchyLines({
  groups,
  weights,
  servers,
}: Pick<EnsembleConfig, 'servers' | 'groups' | 'weights'>): readonly string[] {
  if (groups === undefined) return [];
  const all = new Map(weights);
  for (const { sid, learnerType } of servers)
    if (learnerType === 'PARTICIPANT' && !all.has(sid)) all.set(sid, 1);
  return [
    ...byNumber(groups).map(([group, members]) => `group.${group}=${members.toSorted(ascending).join(':')}`),
    ...byNumber(all).map(([sid, weight]) => `weight.${sid}=${weight}`),
  ];
}

const ascending = (a: number, b: number): number => a - b;
const byNumber = <K extends number, V>(map: ReadonlyMap<K, V>): readonly (readonly [K, V])[] =>
  [...map].sort(([a], [b]) => ascending(a, b));

/** Whether a server binds this port to its host name. The client port is taken to be on 0.0.0.0, its default. */
export const bindsToOwnName = (config: EnsembleConfig, port: 'election' | 'quorum' | 'client'): boolean =>
  port !== 'client' && !config.quorumListenOnAllIPs;
