/** The catalogue of what an operator can change against a cause. `check`, `logs` and the manual name these. */
import { type ProcedureId, PROCEDURES } from './procedures.ts';

interface RemedyDefinition {
  /** A sentence in the imperative, without its full stop. */
  readonly action: string;
  /** The steps by which to make the change without losing data, if it touches the data of real servers. */
  readonly procedure?: ProcedureId;
}

const CATALOGUE = {
  lowerSyncLimit: { action: 'Lower syncLimit' },
  raiseSyncLimit: { action: 'Raise syncLimit' },
  raiseInitLimit: { action: 'Raise initLimit' },
  lessData: { action: 'Keep half as much data' },
  freeSpace: {
    action: 'Keep space free on the disk, and set autopurge.purgeInterval',
    procedure: 'autopurge',
  },
  trustEmptySnapshot: {
    action: 'Set snapshot.trust.empty=true for the first start',
    procedure: 'trustEmpty',
  },
  moreVoters: { action: 'Raise the number of voters', procedure: 'addServers' },
  sameWeights: { action: 'Give all voters the same weight' },
  restartSooner: { action: 'Let a supervisor restart a server 1 s after its end' },
  parallelStart: {
    action:
      'Set podManagementPolicy to Parallel, for which the StatefulSet must be created anew (`kubectl delete --cascade=orphan` keeps its pods)',
  },
  probePortOnly: { action: 'Let the startup and liveness probes only open the client port' },
  waitForServing: { action: 'Roll out one server at a time, and wait until it serves' },
  allServers: { action: 'Put all servers into the connect string' },
  shorterSession: { action: 'Lower the session timeout' },
  longerSession: { action: 'Raise the session timeout' },
  raiseMaxSessionTimeout: { action: 'Raise maxSessionTimeout and the session timeout' },
  raiseClientMaxBuffer: { action: 'Raise jute.maxbuffer on the client' },
  raiseServerMaxBuffer: { action: 'Raise jute.maxbuffer on all servers and clients' },
  raiseMaxClientCnxns: { action: 'Raise maxClientCnxns' },
  restartClient: { action: 'Restart the client, so that it forgets its zxid' },
  newSession: { action: 'Let the client open a new session when its old one has expired' },
  lowerDnsCache: { action: 'Lower networkaddress.cache.ttl to 1 s' },
  lowerNegativeDnsCache: { action: 'Lower networkaddress.cache.negative.ttl to 1 s' },
  lowerDnsCaches: { action: 'Lower networkaddress.cache.ttl and networkaddress.cache.negative.ttl to 1 s' },
  // This corrects the scenario, and changes nothing for the operator.
  deletePod: { action: 'If you mean a deleted pod, write `deletePod` instead of `crash` with `power: lost`' },
  // The following remedies repair a zoo.cfg or a deployment.
  ownFolders: { action: 'Give each server a dataDir and a dataLogDir of its own', procedure: 'splitFolders' },
  lastingFolders: { action: 'Keep the data in a folder such as /var/lib/zookeeper', procedure: 'moveData' },
  ownPorts: { action: 'Use each port only once on a machine' },
  ownMachines: { action: 'Run each voter on a machine of its own', procedure: 'moveData' },
  reachableAddress: { action: 'Write the name of the machine, and set quorumListenOnAllIPs=true' },
  sameMembers: {
    action: 'Give all servers the same members, and add or remove one voter at a time',
    procedure: 'addServers',
  },
  forceSync: {
    action: 'Remove forceSync=no, and give the log a fast disk of its own',
    procedure: 'moveData',
  },
  evenWeights: { action: 'Give no server more than half of the weight, or remove the groups and weights' },
  clientPort: { action: 'Set clientPort, or end each server line with `;2181`' },
  ownIds: { action: 'Give each server the number of its own server line as its id' },
  lastingVolumes: {
    action: 'Mount a named volume or a claim at dataDir, and one at dataLogDir',
    procedure: 'moveData',
  },
  smallerHeap: { action: 'Lower the heap to three quarters of the limit, or raise the limit' },
  purge: {
    action: 'Set autopurge.purgeInterval to 1 (hour), unless a job of yours purges',
    procedure: 'autopurge',
  },
  matchReplicas: {
    action: 'Start one server for each member, or shorten the list of servers',
    procedure: 'addServers',
  },
  ownVariables: {
    action:
      'Use the names of this image, or its zoo.cfg; `zabsim check --print` must show the same data folders as before',
  },
  writableConfig: {
    action: 'Let the container write to its root, or mount a writable copy of the folder of the zoo.cfg',
  },
  allowWord: { action: 'Add the word to 4lw.commands.whitelist; `zabsim check --print` must show it' },
  fittingCheck: {
    action:
      'Let the check ask what a server answers even without a quorum, or keep the setting that it needs',
  },
  onePodAtOnce: { action: 'Set maxUnavailable to 1 in the updateStrategy' },
  oneNetwork: { action: 'Put all servers into one network' },
  disruptionBudget: { action: 'Add a PodDisruptionBudget with maxUnavailable: 1' },
  antiAffinity: { action: 'Require podAntiAffinity with the topologyKey kubernetes.io/hostname' },
  publishNames: { action: 'Set publishNotReadyAddresses: true in the headless service' },
} as const satisfies Record<string, RemedyDefinition>;

export type RemedyId = keyof typeof CATALOGUE;

export const REMEDIES: Readonly<Record<RemedyId, RemedyDefinition>> = CATALOGUE;

/** The action and its procedure, in whole sentences. */
export function remedyAdvice(id: RemedyId): string {
  const { action, procedure } = REMEDIES[id];
  return procedure === undefined ? `${action}.` : `${action}. ${PROCEDURES[procedure]}`;
}
