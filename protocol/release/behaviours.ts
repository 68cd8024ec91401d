import type { Behaviour } from './behaviour.ts';
import { CLIENT_BEHAVIOURS } from './client-behaviours.ts';
import { DNS_BEHAVIOURS } from './dns-behaviours.ts';
import { RECONFIG_BEHAVIOURS } from './reconfig-behaviours.ts';
import { REPLY_BEHAVIOURS } from './reply-behaviours.ts';
import { STORAGE_BEHAVIOURS } from './storage-behaviours.ts';
import { SYNC_BEHAVIOURS } from './sync-behaviours.ts';
import { UNKNOWN_OPERATIONS } from './unknown-operations.ts';
import { ALL, NEWEST, OLDEST } from './versions.ts';
import { WATCH_BEHAVIOURS } from './watch-behaviours.ts';
import { NEW_CLIENT, NEW_DATA, NO_LOCAL_SESSIONS, WITH_VERSION } from './workarounds.ts';

const DIALLING_WILDCARDS = [
  { first: '3.5.0', last: '3.5.7' },
  { first: '3.6.0', last: '3.6.0' },
] as const;

/** Keeps only the names in a table's type. With `as const`, the package's declarations would repeat every record. */
const byName = <Name extends string>(table: Record<Name, Behaviour>): Record<Name, Behaviour> => table;

const BEHAVIOURS = byName({
  // ------------------------------------------------------------------------------------- election and epochs
  voteOrderIsNotTotal: {
    issue: 'ZOOKEEPER-1419',
    does: 'If two votes have the same zxid, the one for the server with the higher id wins, whatever their epochs are.',
    in: [{ first: '3.4.0', last: '3.4.3' }],
  },
  epochsComeFromTheLog: {
    issue: 'ZOOKEEPER-335',
    does: 'A server takes both the accepted and the current epoch from the last txn in its log.',
    in: [{ first: OLDEST, last: '3.3.6' }],
  },
  dataNewerThanEpochIsRefused: {
    issue: 'ZOOKEEPER-1653',
    does: 'A server does not start if its last txn belongs to a newer epoch than the one in its currentEpoch file.',
    // 3.4.6 writes a marker before the data. Later branches (from 3.5.10, 3.6.3, 3.7.1, 3.8.1) have one only while
    // they write the epoch.
    in: [
      { first: '3.4.0', last: '3.4.5' },
      { first: '3.5.0', last: NEWEST },
    ],
    reach: 'refusal',
    ...NEW_DATA,
  },
  zxidCounterOverflows: {
    issue: 'ZOOKEEPER-1277',
    does: 'After the last zxid of an epoch, the leader continues with the first zxid of the next epoch.',
    in: [
      { first: OLDEST, last: '3.3.4' },
      { first: '3.4.0', last: '3.4.3' },
    ],
    workaround: 'Restart the leader before the lower 32 bits of the zxid are used up.',
  },
  leaderRaisesZxidBeforeQuorum: {
    issue: 'ZOOKEEPER-790',
    does: 'A new leader assigns its history to the next epoch before it has any followers.',
    in: [{ first: OLDEST, last: '3.3.1' }],
  },
  observersCountAsFollowers: {
    issue: 'ZOOKEEPER-1294',
    does: 'A leader counts observers when it checks whether a quorum still follows it.',
    in: [
      { first: '3.3.0', last: '3.3.5' },
      { first: '3.4.0', last: '3.4.3' },
    ],
  },
  leaderIgnoresHigherAcceptedEpochs: {
    issue: 'ZABSIM-2',
    does: 'A leader refuses a learner that has accepted a higher epoch, again and again, instead of stepping down.',
    in: [{ first: '3.4.0', last: NEWEST }],
    reach: 'standstill',
    workaround: 'Restart the leader, so that the next one chooses a higher epoch.',
  },
  bestVoteMayStaySilent: {
    issue: 'ZABSIM-22',
    does: 'A server that looks for a leader sends its vote again only after a silence. Servers that repeat worse votes can keep the one with the best vote silent.',
    in: ALL,
    reach: 'standstill',
  },
  votesEchoWithoutEnd: {
    issue: 'ZABSIM-38',
    does: 'A server answers each notification of a server without a vote. An observer that is an election round ahead answers each answer, so they trade votes without a pause until there is a leader.',
    in: ALL,
    reach: 'delay',
  },
  hungLeadersAnswerVotes: {
    issue: 'ZABSIM-49',
    does: 'A leader whose disk hangs before it serves still tells the others that it leads. They time out in turn, and each finds another one still following it.',
    in: ALL,
    reach: 'standstill',
    workaround: 'Stop the server whose disk hangs.',
    premise: 'diskHangs',
  },
  failedLeadersWinAgain: {
    issue: 'ZABSIM-50',
    does: 'The server with the best vote wins each election, even if it has failed as the leader each time: it cannot write, does not hear a quorum, or soon crashes again.',
    in: ALL,
    reach: 'standstill',
    workaround: 'Stop the server that is elected again and again, and keep it down until it is repaired.',
  },
  joiningNeedsAQuorumOfOthers: {
    issue: 'ZABSIM-51',
    does: 'A server joins a leader only if a quorum of the other servers names it. So it stays out while it reaches the leader, but too few followers.',
    in: ALL,
    reach: 'standstill',
    workaround:
      'Repair the links of the server. In a release without ZOOKEEPER-3756, you can also restart the leader, so that all elect together.',
    premise: 'linkFails',
  },
  connectingBlocksElections: {
    issue: 'ZOOKEEPER-3756',
    does: 'While a server connects to one that does not answer at all, for up to 5 s, it sends its vote to nobody else. Elections take longer if a machine or a pod is gone.',
    in: [
      { first: OLDEST, last: '3.5.7' },
      { first: '3.6.0', last: '3.6.0' },
    ],
    reach: 'delay',
  },
  // Whoever names the issue gets the setting too, for all servers. A version needs `wildcard` in a ServerSpec.
  allServersSendWildcards: {
    issue: 'ZOOKEEPER-2164',
    does: 'A server whose own address is 0.0.0.0 sends this address to the others.',
    in: DIALLING_WILDCARDS,
    onlyWith: 'server.N=0.0.0.0:… in the zoo.cfg of server N',
    reach: 'standstill',
    workaround: 'Write the real address into the own line server.N, and set quorumListenOnAllIPs=true.',
  },
  wildcardAddressesAreDialled: {
    issue: 'ZOOKEEPER-2164',
    does: 'Servers with a higher id connect to 0.0.0.0, and so to themselves, and the sender never gets their votes.',
    in: DIALLING_WILDCARDS,
  },
  // ------------------------------------------------------------------------------------- synchronization
  ...SYNC_BEHAVIOURS,
  // ------------------------------------------------------------------------------------- broadcast
  acksOutliveTheirConnection: {
    issue: 'ZABSIM-1',
    does: 'The acknowledgements of a follower still count after it has reconnected and truncated its log.',
    in: ALL,
  },
  prepOutlivesItsRole: {
    issue: 'ZABSIM-55',
    does: 'A leader ends its role without waiting for its PrepRequestProcessor. If the server leads again before that thread goes on, it proposes a txn of the old epoch, which the followers log and nobody commits.',
    in: ALL,
    workaround:
      'Once followers exit with "Committing zxid … but next pending txn" of an older epoch: keep them down and the leader up, move their data away, and start them one at a time.',
    premise: 'otherServers',
  },
  sessionOwnersAreCheckedLate: {
    issue: 'ZABSIM-5',
    does: 'The leader checks whether a session has moved when it prepares a request, not when the request arrives.',
    in: [{ first: '3.2.0', last: NEWEST }],
    reach: 'answers',
    ...WITH_VERSION,
  },
  revalidationOvertakesRequests: {
    issue: 'ZABSIM-8',
    does: 'A learner asks the leader to move a session before it forwards earlier requests of this session, which then take effect late.',
    in: ALL,
    reach: 'answers',
    ...WITH_VERSION,
  },
  forwardingOutlivesItsRole: {
    issue: 'ZABSIM-57',
    does: 'A learner ends its role without waiting for the thread that forwards requests. That thread sends its last request to the leader of the next role, where it may take effect after newer ones.',
    in: ALL,
    reach: 'answers',
    ...WITH_VERSION,
  },
  learnerRequestsSkipTheCommitProcessor: {
    issue: 'ZABSIM-6',
    does: 'A leader may confuse a request of its own client with one from a learner that has the same session and the same cxid.',
    in: [{ first: '3.7.0', last: NEWEST }],
    onlyWith: 'zookeeper.forward_learner_requests_to_commit_processor_disabled=true',
    workaround: 'Leave that property at its default.',
  },
  commitProcessorMissesWakeUps: {
    issue: 'ZOOKEEPER-4537',
    does: 'A server may not notice a commit that arrives just when its commit processor begins to wait. It applies it with the next commit or request.',
    in: [
      { first: '3.6.0', last: '3.6.3' },
      { first: '3.7.0', last: '3.7.1' },
      { first: '3.8.0', last: '3.8.0' },
    ],
  },
  syncSkipsLeadershipProof: {
    issue: 'ZOOKEEPER-1675',
    does: 'A leader answers a sync without checking that it still leads. Its own clients get the answer at once, even if txns are outstanding.',
    in: ALL,
    reach: 'answers',
    workaround: 'Before a read that must be current, make a write instead of a sync.',
  },
  outstandingAclsAreIgnored: {
    issue: 'ZABSIM-11',
    advisory: 'CVE-2026-100235',
    does: 'Until a setACL is applied, the leader checks later requests against the ACL before it.',
    in: [
      { first: OLDEST, last: '3.8.7' },
      { first: '3.9.0', last: '3.9.6' },
    ],
    reach: 'answers',
    workaround: 'Rely on a new ACL only for requests that are sent after the answer to its setACL.',
  },
  persistentNodesGoAsContainers: {
    issue: 'ZABSIM-25',
    does: 'The leader deletes a persistent znode that has just replaced an unused container or a znode with a TTL.',
    in: [{ first: '3.5.3', last: NEWEST }],
    workaround: 'Do not use the path of a container, or of a znode with a TTL, for a persistent znode.',
  },
  rootHasTwoChangeRecords: {
    issue: 'ZABSIM-27',
    does: 'If a change of the root and a create or delete below it are outstanding together, the leader expects a wrong digest. All servers report a digest mismatch, although their trees are right.',
    // Before, a txn has no digest.
    in: [{ first: '3.6.0', last: NEWEST }],
    hasNoConsequences: true,
    workaround: 'Change the data or the ACL of the root only while nobody creates or deletes its children.',
  },
  closeSessionKeepsChildCounts: {
    issue: 'ZABSIM-34',
    does: 'The leader still counts the ephemerals of a session that is being closed as children, and so refuses to delete their empty parent.',
    in: [{ first: '3.4.0', last: NEWEST }],
    reach: 'answers',
    workaround: 'Try the delete again after NOTEMPTY.',
  },
  failedMultiForgetsDelete: {
    issue: 'ZABSIM-58',
    does: 'A multi that fails after a sequential create makes the leader forget an outstanding delete of that name. Until the delete is applied, the leader takes the znode for existing.',
    in: [{ first: '3.4.0', last: NEWEST }],
    workaround: 'Put a sequential create last in its multi.',
    premise: { operation: 'multi' },
  },
  readOnlyServersMakeTxns: {
    issue: 'ZOOKEEPER-3863',
    does: 'A read-only server accepts global sessions, and applies txns of its own for them. If it leads next, it tells learners to truncate committed txns.',
    in: [{ first: '3.4.0', last: '3.6.4' }],
    workaround: 'Leave readonlymode.enabled off.',
    premise: { setting: 'readOnlyModeEnabled', is: true },
  },
  readOnlyRefusalsOvertakeReads: {
    issue: 'ZABSIM-29',
    does: 'A read-only server refuses a write before it has answered earlier reads of that client, which then loses its connection.',
    in: [{ first: '3.4.0', last: NEWEST }],
    reach: 'answers',
    workaround: 'Send no write while the client is in the state ConnectedReadOnly.',
    premise: { setting: 'readOnlyModeEnabled', is: true },
  },
  // ------------------------------------------------------------------------------------- reconfigurations
  ...RECONFIG_BEHAVIOURS,
  // ------------------------------------------------------------------------------------- storage and recovery
  ...STORAGE_BEHAVIOURS,

  // ------------------------------------------------------------------------------------- sessions, clients, watches
  sessionsExpireByWallClock: {
    issue: 'ZOOKEEPER-1366',
    does: 'The leader expires sessions by its wall clock, which may be changed.',
    in: [
      { first: OLDEST, last: '3.4.10' },
      { first: '3.5.0', last: '3.5.0' },
    ],
    reach: 'answers',
    workaround: 'Let the clocks of servers slew, and never step.',
  },
  endedSessionsPassAsLocal: {
    issue: 'ZABSIM-35',
    does: 'With local sessions, the leader takes a global session that has ended for a local one of another server. So a late write of that session takes effect.',
    in: [{ first: '3.5.0', last: NEWEST }],
    reach: 'answers',
    ...NO_LOCAL_SESSIONS,
  },
  sessionIdsMayRepeat: {
    issue: 'ZABSIM-23',
    does: 'If a server begins to serve twice in the same millisecond, two sessions get the same id.',
    in: ALL,
  },
  closingSessionsAreServed: {
    issue: 'ZOOKEEPER-1208',
    does: 'A session that its client has closed is still served until the closeSession is applied.',
    in: [{ first: OLDEST, last: '3.3.3' }],
  },
  expiredSessionsAreForgotten: {
    issue: 'ZOOKEEPER-1496',
    does: 'A leader forgets a session that expires, so the session comes back to life if its createSession is committed later.',
    in: [
      { first: OLDEST, last: '3.3.6' },
      { first: '3.4.0', last: '3.4.3' },
    ],
  },
  readRepliesCarryNoZxid: {
    issue: 'ZOOKEEPER-1412',
    does: 'The reply to a read has the wrong zxid: none on a learner, and one that is too new on the leader.',
    in: [
      { first: OLDEST, last: '3.3.4' },
      { first: '3.4.0', last: '3.4.3' },
    ],
    reach: 'answers',
  },
  setWatchesConfusesEventTypes: {
    issue: 'ZOOKEEPER-1667',
    does: 'When a client registers its watches again, some of them fire with the wrong event type.',
    in: [{ first: OLDEST, last: '3.4.5' }],
    reach: 'answers',
  },
  movedSessionKeepsItsConnection: {
    issue: 'ZOOKEEPER-710',
    does: 'If a session has moved, its old connection gets an error as the reply to a request, and stays open.',
    in: [{ first: '3.2.0', last: '3.2.2' }],
    reach: 'answers',
    ...NEW_CLIENT,
  },
  movedSessionInMultiKeepsItsConnection: {
    issue: 'ZOOKEEPER-2886',
    does: 'If a session has moved, its old connection gets errors as the reply to a multi, and stays open.',
    in: [{ first: '3.4.0', last: '3.5.10' }],
    reach: 'answers',
    ...NEW_CLIENT,
  },
  xidsReachReservedValues: {
    issue: 'ZOOKEEPER-3253',
    does: 'The xids of a client overflow into negative numbers, some of which have a special meaning.',
    in: [{ first: OLDEST, last: '3.5.4' }],
    reach: 'answers',
    isOfClients: true,
    workaround: 'Replace a client before it has sent two billion requests.',
  },
  xidZeroStaysOutstanding: {
    issue: 'ZOOKEEPER-3177',
    does: 'A server counts a request with the xid 0 as outstanding for ever. Once it has throttled that connection, it may never read from it again.',
    in: [{ first: OLDEST, last: '3.5.10' }],
    reach: 'answers',
    workaround: 'Use a client library whose first xid is 1.',
  },
  ...CLIENT_BEHAVIOURS,
  ...DNS_BEHAVIOURS,
  rootQuotaIsFatal: {
    issue: 'ZABSIM-12',
    advisory: 'CVE-2026-100300',
    does: 'Any client that may write below /zookeeper/quota can set a quota for the root. Every server that applies it gives up its role, and does not start again after its next end.',
    in: [
      { first: '3.2.0', last: '3.8.7' },
      { first: '3.9.0', last: '3.9.6' },
    ],
    workaround: 'Set no quota for the root, and protect /zookeeper/quota with an ACL.',
  },
  // ------------------------------------------------------------------------------------- replies
  ...UNKNOWN_OPERATIONS,
  ...REPLY_BEHAVIOURS,
  ...WATCH_BEHAVIOURS,
});

export type BehaviourName = keyof typeof BEHAVIOURS;

export const BEHAVIOUR_NAMES = Object.keys(BEHAVIOURS) as readonly BehaviourName[];

export const behaviourOf = (name: BehaviourName): Behaviour => BEHAVIOURS[name];
