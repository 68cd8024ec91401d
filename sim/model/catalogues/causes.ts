/**
 * The catalogue of causes: why an ensemble or a client has no service, or is about to lose data. Reports of runs,
 * `check`, `history` and `logs` all take their words from here, so that they cannot contradict each other.
 */
import { type CauseDefinition, down, mild } from './cause-definition.ts';
import { CONFIGURATION } from './configuration-causes.ts';
import { OPERATION } from './operation-causes.ts';
import { SECURITY } from './security-causes.ts';

/** One occurrence of a cause in a run. */
export interface Cause {
  /** The kind of cause. */
  readonly id: CauseId;
  /** When the fault was injected, or when a limit such as jute.maxbuffer was hit. */
  readonly atMs: number;
  /** How long the fault lasted, if it has ended before the scenario did. */
  readonly forMs?: number | undefined;
  /** The servers or clients that the cause has affected. */
  readonly who: readonly string[];
  /** The server that led at that time, if it is among `who` or `others`. */
  readonly leader?: string | undefined;
  /** The other end of a faulty link, or the servers that refused a client. */
  readonly others?: readonly string[] | undefined;
  /** If a fault is the cause: its index in the run's array `faults`. */
  readonly fault?: number | undefined;
  /** If a fault is the cause: what it did, with its parameters, such as `the disk of zk2 took 400ms per fsync`. */
  readonly clause?: string | undefined;
  /** The request that has hit a limit, the reason that a server has given, a port, or the issue of a defect. */
  readonly detail?: string | undefined;
  /** For the cause `unresolved`: `oldAddress` if a host name resolved to an earlier pod, and otherwise `unresolved`. */
  readonly sign?: 'unresolved' | 'oldAddress' | undefined;
  /** The size of a packet that has exceeded `limit`. */
  readonly bytes?: number | undefined;
  /** The limit that was exceeded. */
  readonly limit?: number | undefined;
}

/** The remedies with which the remaining voters can still form a quorum. */
const VOTES = ['moreVoters', 'sameWeights'] as const;
/** The remedies for a server that no longer answers while others wait for it, or for too few servers being left. */
const AGAINST_SILENCE = ['lowerSyncLimit', 'shorterSession', ...VOTES, 'allServers'] as const;
/** The remedies for a server or client that still works, but is so slow that the others time out. */
const AGAINST_SLOWNESS = ['raiseSyncLimit', 'raiseInitLimit', 'longerSession'] as const;

const PROCESSES = {
  crash: down('A process ended.', ({ who }) => `${who} crashed`, 'restartSooner', ...VOTES, 'allServers'),
  powerLoss: down(
    'A machine lost its power. Nobody is told, so the others wait until a timeout ends.',
    ({ who }) => `${who} lost power`,
    ...AGAINST_SILENCE,
    'deletePod',
  ),
  deletedPod: down(
    'A pod was deleted. Its connections closed, and then its address was gone.',
    ({ who, was }) => `the pod${was === 'was' ? '' : 's'} of ${who} ${was} deleted`,
    ...AGAINST_SILENCE,
  ),
  pause: down(
    'A process stood still, as in a long garbage collection.',
    ({ who, was }) => `${who} ${was} paused`,
    ...AGAINST_SILENCE,
    ...AGAINST_SLOWNESS,
  ),
  restart: down(
    'An operator restarted a server, with another configuration or release.',
    ({ who, was }) => `${who} ${was} restarted`,
    'allServers',
  ),
  rollout: down(
    'A rollout stopped a server.',
    ({ who }) => `the rollout stopped ${who}`,
    'waitForServing',
    'allServers',
  ),
  probeKill: down(
    'A startup or liveness probe failed too often, and the supervisor killed the server.',
    ({ who, was, its, detail }) => `${who} ${was} killed by ${its} ${detail} probe`,
    'probePortOnly',
  ),
  lateStart: down(
    'A server that was needed had not been started yet.',
    ({ who, was }) => `${who} ${was} not started yet`,
  ),
  orderedStart: down(
    'With OrderedReady, a pod is not created before those with lower numbers are ready.',
    ({ who }) => `the ordered start held ${who} back`,
    'parallelStart',
  ),
  unpublished: down(
    'Without publishNotReadyAddresses, nobody finds a server before it is ready.',
    ({ who, was }) => `${who} ${was} not ready, and therefore not in the DNS`,
    'publishNames',
  ),
  slowCpu: mild(down('The threads of a server had to wait for the CPU.', undefined, ...AGAINST_SLOWNESS)),
  wrongClock: mild(down('The clock of a server was wrong.', undefined)),
  threadDied: down(
    'A thread of a server ended with an exception.',
    ({ who, detail }) => `the ${detail} of ${who} died`,
  ),
  outOfMemory: down('A thread of a server ran out of memory.', ({ who }) => `${who} ran out of memory`),
  cannotStart: down(
    'A server could not load its data, or could not open its ports.',
    ({ who, detail }) => `${who} exited (${detail})`,
    'trustEmptySnapshot',
    'restartSooner',
  ),
  cannotFollow: down(
    'A server could not handle a packet of another one, and ended their connection.',
    ({ who, detail }) => `${who} could not handle a packet (${detail})`,
  ),
  defect: down(
    'The release has a known defect, which `zabsim history` describes.',
    ({ detail }) => `the release has the defect ${detail} (see \`zabsim history ${detail}\`)`,
  ),
} as const;

const NETWORK = {
  isolate: down(
    'A process ran, but it and all others heard nothing from each other.',
    ({ who, was }) => `${who} ${was} cut off from everybody`,
    ...AGAINST_SILENCE,
  ),
  partition: down(
    'Some links carried nothing, in one direction or in both.',
    ({ who, was, others, detail }) => `${who} ${was} cut off from ${others}${detail && ` (${detail})`}`,
    ...AGAINST_SILENCE,
  ),
  heldPackets: down(
    'The network held packets back, and delivered them late.',
    undefined,
    ...AGAINST_SILENCE,
    ...AGAINST_SLOWNESS,
  ),
  slowLink: mild(down('Links were slow, or lost packets.', undefined, ...AGAINST_SLOWNESS)),
  brokenConnection: down(
    'A connection broke, as when a firewall forgets it.',
    ({ who, others }) => `the connections of ${who} with ${others} broke`,
    'lowerSyncLimit',
    'shorterSession',
  ),
  closedPort: down(
    'A server ran, but its port took no new connections.',
    ({ who, its, detail }) => `${who} stopped accepting connections${detail && ` on ${its} ${detail}`}`,
    'allServers',
  ),
  flood: mild(
    down(
      'A machine opened very many connections.',
      ({ who, was }) => `${who} ${was} flooded with connections`,
    ),
  ),
  unresolved: down(
    'The name of a server did not resolve, or led to its old address.',
    ({ who, detail }) => `${who} could not find ${detail} in the DNS`,
    ...(['lowerDnsCache', 'lowerNegativeDnsCache', 'lowerDnsCaches'] as const),
  ),
  silence: down(
    'A server sent nothing. It may have been paused, cut off or without power.',
    ({ who, was }) => `${who} ${was} silent (paused, overloaded, cut off or without power)`,
  ),
  noConnection: down('An election got too few votes.', undefined),
} as const;

const DISKS = {
  slowDisk: mild(
    down('A disk was slow.', ({ who, disk }) => `the ${disk} of ${who} became slow`, ...AGAINST_SLOWNESS),
  ),
  stallDisk: down(
    'A disk completed no request for some time.',
    ({ who, disk }) => `the ${disk} of ${who} stalled`,
    'lowerSyncLimit',
    ...VOTES,
    'longerSession',
  ),
  fullDisk: down(
    'A disk had no space left.',
    ({ who, disk }) => `the ${disk} of ${who} became full`,
    'freeSpace',
    'restartSooner',
    ...VOTES,
  ),
  failWrites: down(
    'A disk answered writes with errors.',
    ({ who, disk }) => `the ${disk} of ${who} began to fail`,
    'restartSooner',
    ...VOTES,
  ),
  failedCall: down(
    'One call of a server to a file or a socket failed.',
    ({ who, detail }) => `${who} once failed to ${detail}`,
  ),
  hungCall: down(
    'One call of a server to a file or a socket hung.',
    ({ who, detail }) => `a thread of ${who} hung as it tried to ${detail}`,
  ),
  wipe: {
    meaning: 'The data directory of a server was emptied.',
    harm: 'dataLost',
    helps: ['allServers'],
    says: ({ who, its }) => `${who} lost ${its} data`,
  },
  damagedData: {
    meaning: 'Files in the data directory of a server were damaged, deleted or replaced by older ones.',
    harm: 'dataLost',
    helps: ['allServers'],
    says: ({ who }) => `the data of ${who} was damaged or replaced`,
  },
} as const satisfies Record<string, CauseDefinition>;

const QUORUM = {
  noQuorum: down('Too few voters were left.', () => 'no quorum was left', ...VOTES),
  overload: down(
    'Leader and learner gave each other up, because an answer took longer than syncLimit.',
    ({ who }) => `${who} got no answer within syncLimit`,
    'raiseSyncLimit',
  ),
  initLimit: down(
    'A learner needed longer than initLimit to connect and to get the data of the leader.',
    ({ who }) => `${who} could not synchronize within initLimit`,
    'raiseInitLimit',
    'lessData',
  ),
  zxidRollover: down(
    'The leader stepped down, because the counter in its zxids was full.',
    ({ who }) => `${who} had used up the zxids of its epoch`,
  ),
  reconfig: down(
    'A reconfiguration gave a server another role or another leader.',
    ({ who, its }) => `a reconfiguration made ${who} give up ${its} role`,
  ),
  leaderLeft: down(
    'The leader gave up its role for another reason.',
    ({ who, detail }) => `${who} stepped down${detail && ` (${detail})`}`,
  ),
  votersDiffer: down(
    'Enough servers ran for a quorum, but restarts had given them different voters.',
    ({ who, others }) => `the zoo.cfg of ${who} had other voters than that of ${others}`,
    'sameMembers',
  ),
  membersDiffer: down('The servers have different lists of members.', undefined, 'sameMembers'),
} as const;

const CLIENTS = {
  replyTooLong: down(
    'A reply was longer than the jute.maxbuffer of the client, which then closes its connection.',
    ({ who, detail, bytes, limit }) =>
      `the reply to ${detail} has ${bytes} bytes, more than the jute.maxbuffer of ${who} (${limit})`,
    'raiseClientMaxBuffer',
  ),
  requestTooLong: down(
    'A request was longer than the jute.maxbuffer of the server, which then closes the connection.',
    ({ detail, bytes, limit }) =>
      `the request ${detail} has ${bytes} bytes, more than the jute.maxbuffer of the servers (${limit})`,
    'raiseServerMaxBuffer',
  ),
  maxClientCnxns: down(
    'The machine of the client had as many connections to each server as maxClientCnxns allows.',
    ({ others, detail, limit }) =>
      `${others} already had ${limit} connections from ${detail} (maxClientCnxns)`,
    'raiseMaxClientCnxns',
  ),
  clientAhead: {
    meaning: 'The servers refused a client, because it had seen a newer zxid than they have.',
    harm: 'dataLost',
    helps: ['restartClient'],
    says: ({ who, others, detail }) => `${others} refused ${who}, which had seen a newer zxid (${detail})`,
  },
  readTimeout: down(
    'A client left its server, because an answer took longer than its session timeout allows.',
    ({ who }) => `${who} got no answer in time, and left its server`,
    'longerSession',
  ),
  sessionExpired: down(
    'The session of a client expired.',
    ({ who }) => `the session of ${who} expired`,
    'longerSession',
    'raiseMaxSessionTimeout',
  ),
  serverList: down(
    'The client got another list of servers.',
    ({ who }) => `${who} got another list of servers`,
  ),
  sessionTakenOver: down(
    'Another process used the session of the client.',
    ({ who }) => `another process took over the session of ${who}`,
  ),
  noNewSession: down(
    'The session of a client had ended, and the client opened no other.',
    ({ who }) => `${who} opened no new session`,
    'newSession',
  ),
  authFailed: down(
    'A server refused the identity of a client, which ends its session.',
    ({ who }) => `a server refused the identity of ${who}`,
  ),
  notListening: down('Nothing listened at the address to which a client connected.', undefined),
  wrongPort: down('A client connected to a port of another protocol.', undefined),
  accessDenied: down('The ACL of a znode did not allow the request of a client.', undefined),
  unknownOperation: down(
    'A client sent a request that the release of its server does not know.',
    ({ who, detail }) =>
      `the server of ${who} does not know the request ${detail}, and closed the connection`,
  ),
} as const satisfies Record<string, CauseDefinition>;

const CATALOGUE = {
  ...PROCESSES,
  ...NETWORK,
  ...DISKS,
  ...QUORUM,
  ...CLIENTS,
  ...CONFIGURATION,
  ...OPERATION,
  ...SECURITY,
  unknown: down('The evidence does not tell.', undefined),
} as const;

export type CauseId = keyof typeof CATALOGUE;

export const CAUSES: Readonly<Record<CauseId, CauseDefinition>> = CATALOGUE;
