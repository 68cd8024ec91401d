import type { Behaviour } from './behaviour.ts';
import { ALL, NEWEST, NEWEST_3_8, OLDEST } from './versions.ts';
import { AFTER_FAILED_WRITE, NEW_DATA } from './workarounds.ts';

/** What releases do otherwise with their disks. */
export const STORAGE_BEHAVIOURS = {
  longTxnsAreUnreadable: {
    issue: 'ZOOKEEPER-4306',
    does: 'If the paths of a session’s ephemeral nodes take more than 2 MiB, no server can read the txn that closes the session: followers leave their leader, and the leader can no longer read its log.',
    in: [{ first: '3.6.0', last: NEWEST }],
    workaround: 'Spread the ephemeral znodes over more sessions, or raise jute.maxbuffer on all servers.',
  },
  treeStaysBehindItsLog: {
    issue: 'ZOOKEEPER-2845',
    does: 'A server keeps its tree when it looks for a new leader, but does not apply the txns that are only in its log.',
    in: [
      { first: '3.4.10', last: '3.4.11' },
      { first: '3.5.3', last: '3.5.3' },
    ],
    ...NEW_DATA,
  },
  logOutlivesItsRole: {
    issue: 'ZOOKEEPER-4712',
    does: 'A learner that looks for a new leader is still writing its log, and votes with the zxid that it had before.',
    in: [
      { first: '3.4.12', last: '3.4.14' },
      { first: '3.5.4', last: NEWEST_3_8 },
      { first: '3.9.0', last: '3.9.2' },
    ],
    ...NEW_DATA,
  },
  unloggedTxnsAreDropped: {
    issue: 'ZOOKEEPER-4541',
    does: "When a follower's role ends, it drops the txns that it has not logged yet, although its tree may already include them.",
    in: [
      { first: '3.7.0', last: NEWEST_3_8 },
      { first: '3.9.0', last: '3.9.2' },
    ],
    ...NEW_DATA,
  },
  truncationKeepsNewerSnapshots: {
    issue: 'ZOOKEEPER-4837',
    does: 'TRUNC removes txns from the log, but keeps snapshots that include them.',
    in: ALL,
    ...NEW_DATA,
  },
  snapshotKeepsTheOlderLog: {
    issue: 'ZOOKEEPER-2832',
    does: "After a server has received a leader's snapshot, it keeps its old log. When it restarts, it replays txns that the leader did not have.",
    in: ALL,
    otherwise: { in: { first: '3.5.0', last: NEWEST }, harm: 'unknown' },
    ...NEW_DATA,
  },
  emptyCommittedLogMeansSnap: {
    issue: 'ZOOKEEPER-2832',
    does: 'A leader without committed txns in memory sends a snapshot even to a learner that is ahead of it.',
    in: [{ first: OLDEST, last: '3.4.14' }],
  },
  logSyncCrossesHoles: {
    issue: 'ZOOKEEPER-2846',
    does: 'A leader synchronizes learners from its log on disk, even if txns are missing in the log because the leader has received a snapshot.',
    in: [{ first: '3.5.0', last: NEWEST }],
    workaround: 'Set zookeeper.snapshotSizeFactor=-1, so that a leader never sends txns from its log.',
  },
  replayCrossesHoles: {
    issue: 'ZABSIM-3',
    does: 'When a server restarts, it also replays the txns after a hole in its log.',
    in: [{ first: OLDEST, last: '3.9.3' }],
    otherwise: { in: { first: '3.9.4', last: NEWEST }, harm: 'serviceDown', promise: 'crash-recovery' },
    ...NEW_DATA,
  },
  holesPreventTheStart: {
    issue: 'ZABSIM-3',
    does: 'Since 3.9.4, a server with a hole in its log does not start.',
    in: [{ first: '3.9.4', last: NEWEST }],
  },
  treeOutlivesALostWrite: {
    issue: 'ZABSIM-4',
    does: 'A server that could not write its log keeps its tree, which is ahead of the log, and votes with the zxid of the tree.',
    in: [
      { first: '3.4.10', last: '3.4.14' },
      { first: '3.5.3', last: NEWEST },
    ],
    ...AFTER_FAILED_WRITE,
  },
  logContinuesAfterTornRecord: {
    issue: 'ZABSIM-9',
    does: 'After a failed write, a server continues in the same log file behind an incomplete record. It does not find these txns again when it restarts.',
    // Before, the server exits when it cannot write its log.
    in: [
      { first: '3.4.9', last: '3.4.14' },
      { first: '3.5.3', last: NEWEST },
    ],
    ...AFTER_FAILED_WRITE,
  },
  truncationKeepsTheNextTxn: {
    issue: 'ZABSIM-33',
    does: 'A TRUNC to a zxid that a server has only in a snapshot leaves the first txn after it in the log, and so in the tree.',
    in: [{ first: '3.4.0', last: NEWEST }],
    ...NEW_DATA,
  },
  failedHeaderEndsFsyncs: {
    issue: 'ZABSIM-30',
    does: 'If a server cannot write the header of a new log file, it later acknowledges the txns in that file without an fsync.',
    in: [
      { first: '3.4.9', last: '3.4.14' },
      { first: '3.5.3', last: NEWEST },
    ],
    ...AFTER_FAILED_WRITE,
  },
  zeroSnapSizeLimitIsFatal: {
    issue: 'ZABSIM-28',
    does: 'With snapSizeLimitInKb=0, which is to turn that limit off, the thread that logs txns divides by zero. The server never acknowledges a txn.',
    in: [{ first: '3.6.0', last: NEWEST }],
    reach: 'standstill',
    workaround: 'Give snapSizeLimitInKb a large value instead of 0.',
    premise: { setting: 'snapSizeLimit', is: 0 },
  },
  snapshotsOutliveTheirRole: {
    issue: 'ZABSIM-7',
    does: "A fuzzy snapshot continues when the server's role ends. It then includes uncommitted txns, but has the zxid of an earlier one.",
    in: [
      { first: '3.4.12', last: '3.4.14' },
      { first: '3.5.4', last: NEWEST },
    ],
    ...NEW_DATA,
  },
  snapshotsOutrunTheLog: {
    issue: 'ZABSIM-7',
    does: 'A server may write a snapshot that shows txns which are not in its log yet. If it is killed then, it restarts with a tree that is a mixture of two states.',
    in: ALL,
  },
  youngServersHaveNoSnapshot: {
    issue: 'ZOOKEEPER-3056',
    does: 'A server writes no snapshot until it has logged snapCount txns. Without one, newer releases do not start: they find log entries only.',
    in: [{ first: '3.4.6', last: '3.4.14' }],
    harmsUpgrades: true,
    workaround: 'Before the upgrade, run 3.4 with a small snapCount until each server has a snapshot.',
    premise: 'releaseChanges',
  },
  missingSnapshotsAreIgnored: {
    issue: 'ZOOKEEPER-2325',
    does: 'A server that has lost all its snapshots starts with what is left of its log.',
    in: [{ first: OLDEST, last: '3.5.2' }],
  },
  emptyLogsPreventTheStart: {
    issue: 'ZOOKEEPER-2332',
    does: 'A server does not start if the newest file of its log is empty. Such a file is left if the disk is full, or the power fails, when a new file begins.',
    in: [{ first: OLDEST, last: '3.9.2' }],
    reach: 'refusal',
    workaround: 'Move the empty log file away, and start the server again.',
  },
  purgeTrustsThePageCache: {
    issue: 'ZABSIM-24',
    does: 'With autopurge, a server deletes its last snapshot that is on the disk while all newer ones are only in memory. If it loses power then, it does not start again.',
    in: [{ first: '3.4.0', last: NEWEST }],
    reach: 'refusal',
    ...NEW_DATA,
  },
  epochFilesAreOverwritten: {
    issue: 'ZOOKEEPER-1427',
    does: 'A server writes a new epoch into the file that has the old one. If it crashes or its disk is full at that moment, the file is empty, and the server does not start again.',
    in: [{ first: '3.4.0', last: '3.4.3' }],
    ...NEW_DATA,
  },
  unrenamedEpochIsIgnored: {
    issue: 'ZOOKEEPER-4269',
    does: 'A server does not start if it has written the epoch of its data to currentEpoch.tmp, but has not renamed that file.',
    // 3.4.6 to 3.4.14 write a marker before the data.
    in: [
      { first: '3.4.4', last: '3.4.5' },
      { first: '3.5.0', last: '3.5.9' },
      { first: '3.6.0', last: '3.6.2' },
      { first: '3.7.0', last: '3.7.0' },
    ],
    ...NEW_DATA,
  },
  replayedCreateLosesItsNode: {
    issue: 'ZABSIM-13',
    does: 'When a server restarts, a parent may lose a child that its snapshot contains: getChildren does not return it, but it can be read.',
    // Since ZOOKEEPER-4846 was repaired.
    in: [
      { first: '3.8.5', last: NEWEST_3_8 },
      { first: '3.9.4', last: NEWEST },
    ],
    ...NEW_DATA,
  },
  purgeIntervalOverflows: {
    issue: 'ZABSIM-60',
    does: 'An autopurge.purgeInterval above 596 hours overflows. The server then never purges, or purges at another interval.',
    in: [{ first: '3.10.0', last: NEWEST }],
    reach: 'refusal',
    workaround: 'Set autopurge.purgeInterval to 596 hours or less.',
  },
} as const satisfies Readonly<Record<string, Behaviour>>;
