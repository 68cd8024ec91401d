/**
 * The catalogue of ZooKeeper's rules that chains cite. Each text holds for every run, and each remedy fits wherever its
 * rule is cited. A rule without a remedy is simply how ZooKeeper works.
 */
import { remedyAction } from '../model/catalogues/remedies.ts';
import { counted } from '../kernel/numbers.ts';
import { timeText } from '../kernel/quantities.ts';
import { type ChainRemedy, type PlanEdit, type Switch, RAISED } from '../model/trace/chain.ts';
import type { Rule } from './question.ts';

const ZNODES = {
  ephemeralEnds:
    'An ephemeral znode is deleted when its session ends, and a new session does not bring it back.',
  ephemeralOutlives:
    'An ephemeral znode lives as long as its session, and not as its process or its connection.',
  listGrowsOld:
    'A list of children tells what was there when it was made. Others may have deleted them since.',
  ownerStays:
    'An ephemeral znode belongs to the session that has created it. No later write changes its owner.',
  noDeadlockDetection: 'Each of the two waits for a znode of the other, and ZooKeeper ends no such wait.',
  writesStay: 'ZooKeeper undoes nothing when a client ends. Only its ephemeral znodes are deleted.',
  ephemeralHasNoChildren: 'An ephemeral znode cannot have children.',
  parentFirst: 'A create needs its parent, and does not make it.',
  childrenFirst: 'A znode with children cannot be deleted: there is no recursive delete.',
  sequentialName:
    'A sequential create always makes a new znode. It appends ten digits, which count all children that the parent has ever had.',
  childKeepsParent: 'The leader deletes neither a container nor a TTL znode while it has a child.',
  unusedContainer:
    'A container that has never had a child is not deleted, unless containerMaxNeverUsedIntervalMs is set.',
  lastWriteWins: 'A write without a version replaces whatever is there.',
  versionMustMatch:
    'A request with a version fails unless the znode has exactly that one. A new znode has 0, and each set adds 1.',
  versionCountsSets:
    'Only a set of that znode raises its version. Children and the ACL have versions of their own.',
  numbersBeginAgain:
    'Versions and sequence numbers begin at 0 again when a znode is deleted and created anew.',
  anyZnodeChanges: 'Another client can change a znode between any two requests.',
  multiIsAtomic: 'If one operation of a multi fails, none takes effect.',
  ownAcl:
    "Only the znode's own ACL decides who may read or set it. An ACL is not inherited, and its creator has no special right.",
  parentAcl: "The parent's ACL decides who may create or delete a znode. The znode's own ACL does not.",
  openAcl: 'An ACL that gives all rights to world:anyone admits every client, whatever else it lists.',
  identityPerSession: 'An identity belongs to the client handle that has added it. A new session has none.',
  softQuota:
    'The limits `count` and `bytes` of a quota are soft: a write that exceeds them only logs a warning.',
  enforceQuota: 'enforceQuota is off, so the leader refuses no write for a quota.',
  quotaNeedsZnodes:
    'A znode has a quota only if zookeeper_limits and zookeeper_stats both exist for it, or for a znode above it, in /zookeeper/quota.',
  hardQuota:
    'The leader compares a write only with the nearest quota above it, and does not count the writes that it has not applied yet.',
  lockIsItsZnode: 'A lock is only its znode: when that is deleted, the next client may enter.',
  lowestHolds: 'Only the child with the lowest sequence number holds a lock.',
  dataLoss: 'ZooKeeper keeps a write only as long as a majority of the disks keep it.',
};

const REQUESTS = {
  localRead: 'A server answers reads from its own copy and does not ask the leader, so a read can be stale.',
  writeNeedsLeader: 'A write takes effect only when the leader has it, and a majority has logged it.',
  writeWaitsForDisks:
    'A write is answered only when a majority of the voters have flushed it to their disks.',
  linksAddUp:
    'The delays of all links on the way of a request add up. A read goes only to the server of its client, and a write also to the leader and a majority.',
  workQueues: 'A server works for all its clients with the same cores, so each one waits for the others.',
  sendBlocksAll:
    'One thread of a follower or observer forwards writes and passes on the reads and pings of all clients. It blocks while the socket to the leader is full.',
  threadsAddUp: 'A request passes several threads of each server, and waits for each of them.',
  inOrder: "A server answers a session's requests in order, so a read waits for the writes before it.",
  proposalIsDropped: 'A proposal that is not yet committed is dropped if the next leader does not have it.',
  lostAnswer:
    "After CONNECTIONLOSS a write may or may not have taken effect, and ZooKeeper's own client does not repeat it.",
  connectionsBreak:
    'Any request can end with CONNECTIONLOSS, because each election and each lost server closes connections.',
  closeFailsRequests: 'A client that is closing ends its open and new requests with an error.',
  majorityIsEnough: 'A majority of the voters is enough to commit a write.',
  packetLimit:
    'A packet that is longer than jute.maxbuffer closes the connection, and gets no error of its own.',
};

const WATCHES = {
  watchFiresOnce:
    'A watch fires once, and is gone. Later changes are not told until the client sets it again.',
  oneWatchPerPath: 'A session has one watch of each kind on a path, however often it sets it.',
  eachWatcherIsCalled:
    'A client calls each watcher that it has registered, and a watch stays registered across a lost connection.',
  watchSeesLater: 'A watch tells only of the changes after it was set.',
  noWatchNoEvent: 'A client is told of a change only if it has set a watch.',
  failedReadSetsNoWatch:
    'A read that fails sets no watch. Only `exists` can watch a znode that is not there.',
  dataWatch:
    'A watch of getData or exists fires only when that znode is created, set or deleted. It sees neither children nor the ACL.',
  childWatch:
    'A watch on children fires only when a direct child is created or deleted, or the znode itself is deleted. It sees no data, and nothing deeper.',
  persistentWatch:
    "A persistent watch sees the znode and the list of its children, but not the children's data.",
  recursiveWatch:
    'A recursive watch tells of each znode under its own path, and never gives NodeChildrenChanged.',
  everyWriteFires: 'Each committed change fires the watches on its znode, also if the data stay the same.',
  watchEndsWithSession: 'Watches end with their session, and a new session has none.',
  watchNeedsConnection:
    'A client gets no events while it is away. When it is back, a watch fires at most once, and only if the znode differs.',
  persistentWatchMisses:
    'A persistent watch does not tell of the changes that happened while its client was away.',
  eventHasNoData: 'A watch fires once, and its event has no data.',
  watcherGetsStates: 'A watcher is also called when the state of the connection changes.',
  watchesNotReset: 'This client does not set its watches again on a new connection.',
};

const SESSIONS = {
  silenceExpires:
    'The leader expires a session of which it has heard nothing for the whole timeout, whatever the reason is.',
  clientGivesUp: 'A client gives its session up by itself if no server answers for 4/3 of the timeout.',
  curatorGivesUp: 'Curator gives a session up by itself when it has had no connection for the whole timeout.',
  timeoutIsNegotiated:
    'The servers keep a session timeout between minSessionTimeout and maxSessionTimeout, by default 2 and 20 ticks.',
  sessionOutlivesConnection: 'A session outlives a lost connection or process until its timeout has passed.',
  onlyLeaderExpires:
    'Only a leader expires sessions, and a new leader gives each session its whole timeout again.',
  expiryIsWrite:
    'The end of a session is a write, so its ephemeral znodes stay until a majority has logged it.',
  pingsKeepSession: 'The client library pings by itself, so the session of an idle client does not expire.',
  toldOnReturn: 'A client hears of its expiry only when it reaches a server again.',
  expiredForGood: 'The handle of a session that has ended answers every request with an error.',
  localSession: 'Only one server knows a local session, so it ends when its client moves to another.',
  leavingClosesConnections:
    'A server without a leader closes the connections of its clients, and takes no new ones until it serves again.',
  silentServer: "ZooKeeper's client leaves a server that has been silent for 2/3 of the session timeout.",
  onlyListedServers: 'A client connects only to the servers in its connect string.',
  addressesAreKept:
    'go-zookeeper, and the Java client before 3.4.13 and 3.5.5, keep the addresses that they have found first. They never find a server at another one.',
  everyNameMustResolve:
    'go-zookeeper, and the Java client up to 3.4.10, create no client unless every name of the connect string resolves.',
  jvmCachesLookups:
    'A JVM remembers the result of a lookup, by default an address for 30 s and a failure for 10 s.',
  onlyReadyServers: 'A service passes connections only to the servers whose readiness probe has passed.',
  disconnectedIsTheWarning:
    'Disconnected is the only warning: a session can expire, and its locks go to others, before its client hears of it.',
  pausedHolder: 'A paused process notices nothing, so it goes on after its session has expired.',
  deafLibrary:
    "A cut connection is only silent. ZooKeeper's own client gives it up after 2/3 of the session timeout, but this library did not notice the silence before the expiry.",
  toldAfterwards: 'A client learns only afterwards that its session has been closed.',
};

const SERVERS = {
  joinsTheLeader: 'A server that finds a working leader follows it, whatever its own id is.',
  newestWins:
    'Of the servers that vote in an election, the one with the newest data wins. Only then does the highest id decide.',
  electionDoesNotWait:
    'An election ends as soon as a majority agrees. It does not wait for the other servers.',
  noLeaderNoService:
    'A server without a leader serves nobody, and answers no reads either, unless it is in read-only mode.',
  electionHasNoMemory:
    'An election compares only histories and ids. It does not ask whether the winner can lead.',
  followsWhoeverIsNamed:
    'A server that has given its leader up follows it again, as long as that leader and enough others still name it.',
  joiningNeedsOthers:
    'A server joins a leader only if a quorum of the other servers tells it of that leader.',
  readOnlyNeedsConsent: 'A server in read-only mode accepts only the clients that have canBeReadOnly.',
  readOnlyNeedsLocalSession:
    'A server in read-only mode accepts no global session, because only a leader keeps that alive.',
  readOnlyStaysBehind:
    'A server accepts no client that has seen a newer zxid than its own, and in read-only mode it does not catch up.',
  electionKeepsConnections:
    'A server opens no election connection to another while it has one, and notices a dead one only when TCP gives it up.',
  votersMustAgree: 'Each server counts a quorum among the voters of its own zoo.cfg.',
  onlyReadyAreFound:
    'Without publishNotReadyAddresses, the name of a pod resolves only while the pod is ready.',
  leaderStays: 'There is no election as long as the leader has a majority.',
  electionTakesTime:
    'Without its leader, the ensemble serves nobody until it has elected and synchronized another.',
  observerHasNoVote: 'An observer does not vote, and never becomes the leader.',
  zxidRollover: 'A leader steps down when the 32 bits of its zxid counter are used up.',
  reconfigMovesRoles:
    'A reconfiguration that changes the role or the address of a server ends its present role.',
  groupQuorum: 'With groups, a quorum needs more than half of the weight in more than half of the groups.',
  syncMode:
    'A learner gets a DIFF if the leader still has the txns that it lacks, a TRUNC if it has txns that the leader lacks, and otherwise a SNAP.',
};

/** The rules that correct servers and clients keep. The story of a broken promise cites the first violated one. */
const COPIES = {
  ackNeedsCopy: 'A server may acknowledge a txn, or a history with it, only when it has the txn on its disk.',
  commitNeedsCopies: 'A commit needs a quorum of copies.',
  announcesCommits: 'A leader may send a COMMIT only for a txn that it has committed.',
  epochNeedsHistory:
    "A server may enter a leader's epoch only when it has that leader's history on its disk.",
  reportsItsDisk: 'The zxid that a server reports must be the end of the history on its disk.',
  leaderHasCommits: 'A new leader must have every committed txn.',
  syncMakesEqual: 'After a synchronization, a learner must have exactly the history of its leader.',
  copiesStay: 'A server must keep a committed txn on its disk.',
  purgeKeepsSnapshot:
    'A purge must leave a flushed snapshot, from which the rest of the log can be replayed.',
  proposalComesFirst: 'A leader must send a follower each proposal before its COMMIT.',
  votesImprove:
    'Within a round, a server may change its vote only to a better candidate: by epoch, then zxid, then id.',
  noGaps: 'A server must log and apply each txn of its history once, and in order.',
  membersNeedCommit: 'A server may go by new members only when a leader has committed them.',
  watchesComeFirst:
    'On a new connection, a client must set its watches again before it sends other requests.',
  appliesCommits: 'A server must serve only what is committed.',
};

/** These rules describe how Zabsim runs a scenario, and not ZooKeeper. */
const TESTS = {
  exitIsFinalForCode: 'A client that has exited stays down, unless the scenario gives it a supervisor.',
  stepsRunOnce: 'Nothing repeats a step of the scenario that a fault has failed, random faults included.',
};

const TEXTS = { ...TESTS, ...ZNODES, ...REQUESTS, ...WATCHES, ...SESSIONS, ...SERVERS, ...COPIES };

export type RuleId = keyof typeof TEXTS;

/** Cites a rule of the catalogue. The caller chooses the remedy, because it knows what the client already does. */
export const rule = (id: RuleId, remedy?: string, edit?: PlanEdit): Rule => ({
  id,
  text: TEXTS[id],
  remedy: remedy === undefined ? undefined : { text: remedy, ...(edit && { edit }) },
});

export function syncLimitRule({
  syncLimit,
  tickTime,
}: Readonly<Record<'syncLimit' | 'tickTime', number>>): Rule {
  const text = `A leader and a follower wait syncLimit ${syncLimit} × tickTime ${timeText(tickTime)} for each other before they give up.`;
  return { id: 'syncLimit', text };
}

/**
 * The rule for initLimit. With `isToBlame`, the limit itself keeps the learner out. The rule then advises to raise it,
 * and replaces the rules on why the learner has left and on which other servers a client could use.
 */
export function initLimitRule(
  { initLimit, tickTime }: Readonly<Record<'initLimit' | 'tickTime', number>>,
  isToBlame: boolean,
): Rule {
  const text = `A learner has initLimit ${initLimit} × tickTime ${timeText(tickTime)} to connect and to get the data of its leader. Otherwise it begins again.`;
  if (!isToBlame) return { id: 'initLimit', text };
  const action = remedyAction({ id: 'raiseInitLimit', from: initLimit, to: RAISED * initLimit });
  const remedy = { text: `${action}.`, edit: { do: 'raiseInitLimit' } } as const;
  return { id: 'initLimit', text, remedy, supersedes: ['syncLimit', 'onlyListedServers'] };
}

const UNUSED = {
  container: 'The leader deletes a container only after its last child has gone',
  ttl: 'The leader deletes a TTL znode that has had no children and no new data for its TTL',
};

/** The containerCheckIntervalMs that a remedy proposes. It is no shorter, because each check reads all containers. */
const SHORT_CHECK_MS = 1000;

/** The rule for unused containers and TTL znodes. It advises more frequent checks only if the znode `awaitsCheck`. */
export function unusedRule(id: keyof typeof UNUSED, intervalMs: number, awaitsCheck = false): Rule {
  const text = `${UNUSED[id]}, at its next check. It checks every ${timeText(intervalMs)} (containerCheckIntervalMs).`;
  const remedy = {
    text: `Lower containerCheckIntervalMs to ${timeText(SHORT_CHECK_MS)}.`,
    edit: { do: 'checkContainers', ms: SHORT_CHECK_MS },
  } as const;
  return { id, text, remedy: awaitsCheck && intervalMs > SHORT_CHECK_MS ? remedy : undefined };
}

/**
 * The rule for a container that never had a child, if the leader keeps such a container for `limitMs`. `defaultOf` is
 * the leader's release if the limit is only that release's default.
 */
export function neverUsedRule(limitMs: number, defaultOf: string | undefined): Rule {
  const origin =
    defaultOf === undefined ? '' : ` That's the default of ZooKeeper ${defaultOf}, which the leader ran.`;
  const text = `The leader deletes a container that has never had a child at its first check after ${timeText(limitMs)} (containerMaxNeverUsedIntervalMs).${origin} With -Dznode.container.maxNeverUsedIntervalMs=0, it keeps such containers.`;
  return limitMs === 0 ? rule('unusedContainer') : { ...rule('unusedContainer'), text };
}

export function majorityRule(voters: number, observers: number, remedy: ChainRemedy | undefined): Rule {
  const survived = (count: number): string => counted(Math.floor((count - 1) / 2), 'failure');
  const sentences = [
    'A quorum is more than half of all configured voters, whether they run or not.',
    ...(observers > 0 ? ['Observers do not count.'] : []),
    ...(voters % 2 === 0
      ? [`${voters} voters survive ${survived(voters)}, no more than ${voters - 1} do.`]
      : []),
  ];
  return { id: 'majority', text: sentences.join(' '), remedy };
}

/** The rule that ZooKeeper refuses `what` unless the setting is true. */
export const switchRule = (setting: Switch, what: string): Rule => ({
  id: setting,
  text: `Without ${setting}, ZooKeeper refuses ${what}.`,
  remedy: { text: `Set ${setting} to true on all servers.`, edit: { do: 'enable', setting } },
});
