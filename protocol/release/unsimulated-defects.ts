import { ADVISORIES } from './advisories.ts';
import type { Behaviour } from './behaviour.ts';
import { CALL_DEFECTS } from './call-defects.ts';
import { LOAD_DEFECTS } from './load-defects.ts';
import { NEWEST, NEWEST_3_8, OLDEST } from './versions.ts';
import { AFTER_FAILED_WRITE, NEW_DATA, NO_LOCAL_SESSIONS } from './workarounds.ts';

type Releases = readonly [first: string, last: string];

const defect = (issue: number | string, does: string, ...releases: readonly Releases[]): Behaviour => ({
  issue: typeof issue === 'number' ? `ZOOKEEPER-${issue}` : issue,
  does,
  in: releases.map(([first, last]) => ({ first, last })),
});

/**
 * Defects of releases that `zabsim history` describes, but that no simulated server has. `zabsim logs` recognizes some.
 * Their releases are the tags of ZooKeeper's repository that have the faulty code and lack the fix. Most are mutants in
 * test/tools/mutants/history.
 */
export const UNSIMULATED_DEFECTS: readonly Behaviour[] = [
  // ------------------------------------------------------------------------------------- election
  defect(
    275,
    'A server that joins a later election round ignores the vote that told it of the round. The election may never end.',
    [OLDEST, '3.0.1'],
  ),
  defect(
    479,
    'A hierarchical quorum needs a majority in every group that has answered at all, and groups of weight 0 count.',
    ['3.2.0', '3.2.0'],
  ),
  defect(481, 'A vote that was lost with its connection is not sent again on the next one.', [
    OLDEST,
    '3.2.0',
  ]),
  defect(491, 'A server of weight 0 can be elected.', ['3.2.0', '3.2.0']),
  defect(
    769,
    'An observer whose zoo.cfg lacks peerType acts as a follower, and the leader counts its acknowledgements.',
    ['3.3.0', '3.3.6'],
  ),
  defect(
    975,
    'A server that starts may take old votes for a finished election, and lead although the others have a leader.',
    [OLDEST, '3.3.6'],
  ),
  defect(1343, 'A new leader may choose an epoch that one of its followers has accepted before.', [
    '3.4.0',
    '3.4.2',
  ]),
  defect(
    2959,
    'Observers count for the quorum that accepts a new epoch, so two leaders can have the same epoch.',
    ['3.4.0', '3.4.12'],
    ['3.5.0', '3.5.3'],
  ),
  {
    issue: 'ZOOKEEPER-4886',
    does: 'With quorum SASL, voters do not log in when they call an observer. So one with a lower id than theirs never finds the leader.',
    in: [
      { first: '3.5.4', last: '3.8.4' },
      { first: '3.9.0', last: '3.9.3' },
    ],
    workaround: 'Give observers higher ids than all voters.',
    premise: 'observers',
  },
  // ------------------------------------------------------------------------------------- leader and learners
  defect(
    87,
    'A follower that answers pings but acknowledges nothing is never dropped. Its clients read ever older data.',
    [OLDEST, '3.4.5'],
  ),
  defect(483, 'A follower exits if it has flushed a txn and the connection to its leader is gone.', [
    '3.2.0',
    '3.2.0',
  ]),
  defect(1319, 'A leader that has proposed nothing yet tells a server without data that it lacks nothing.', [
    '3.4.0',
    '3.4.0',
  ]),
  defect(
    1367,
    'Txns that a learner applies during synchronization do not change its sessions. If it leads later, ephemeral znodes stay or go wrongly.',
    ['3.3.3', '3.3.4'],
    ['3.4.0', '3.4.2'],
  ),
  defect(
    1465,
    'After an election, a learner that lacks nothing gets the whole tree. With much data, the outage is long.',
    [OLDEST, '3.4.3'],
  ),
  defect(
    1521,
    'The leader mixes up its two limits. Before 3.4 a learner has only syncLimit to synchronize; in 3.4 a silent one stays for initLimit.',
    [OLDEST, '3.3.5'],
    ['3.4.0', '3.4.3'],
  ),
  defect(
    1551,
    'An observer does not log the txns that arrive at the end of its synchronization, or ignores them.',
    ['3.3.0', '3.4.5'],
  ),
  defect(
    1697,
    'A learner that has just synchronized does not count for the quorum yet. With large snapshots, the leader steps down again and again.',
    [OLDEST, '3.4.5'],
  ),
  defect(1865, 'A learner goes on trying to connect to its leader when initLimit is over.', [
    OLDEST,
    '3.5.0',
  ]),
  defect(
    2033,
    'A learner that restarts right after a new epoch has begun is told to truncate its log, and may fail to.',
    ['3.4.4', '3.4.6'],
  ),
  defect(
    2201,
    'If the network stalls while a leader sends its tree to one learner, the leader may apply no txn until that is over.',
    [OLDEST, '3.4.6'],
    ['3.5.0', '3.5.0'],
  ),
  defect(
    2247,
    'A leader that cannot write its log keeps its role, and serves nobody.',
    [OLDEST, '3.4.8'],
    ['3.5.0', '3.5.2'],
  ),
  defect(
    2355,
    'A learner takes the last zxid of a DIFF before it has the txns. If it then loses its leader, it lacks them for good.',
    ['3.3.3', '3.4.10'],
    ['3.5.0', '3.5.3'],
  ),
  defect(
    2847,
    'A reconfiguration that names the clientPort of a zoo.cfg makes the server bind that port again. It fails, and accepts no more clients.',
    ['3.5.0', '3.5.10'],
  ),
  defect(
    2819,
    'Without reconfigEnabled, a learner takes over the members of its leader, so a rolling restart cannot change them.',
    ['3.5.3', '3.5.3'],
  ),
  defect(
    3104,
    'A leader queues NEWLEADER before it sends its tree. The learner then saves and acknowledges a fuzzy tree without the txns that complete it.',
    [OLDEST, '3.5.4'],
  ),
  defect(
    4409,
    'The SyncThread of a follower dies if it sends an acknowledgement after the connection to the leader was closed.',
    ['3.7.0', '3.9.2'],
  ),
  // ------------------------------------------------------------------------------------- storage
  {
    issue: 'ZOOKEEPER-4311',
    does: 'A server ignores a failed fsync of an epoch file, and goes on. After a restart it has an older epoch, or does not start.',
    in: [{ first: '3.5.0', last: '3.7.2' }],
    ...NEW_DATA,
  },
  defect(367, 'A server does not start if its newest snapshot is damaged, although an older one is whole.', [
    OLDEST,
    '3.1.2',
  ]),
  defect(1097, 'A server that loads a snapshot does not learn which znodes have a quota.', [
    '3.1.0',
    '3.3.3',
  ]),
  defect(
    1269,
    'A create inside a multi that is replayed over a snapshot may leave an old cversion and pzxid in its parent.',
    ['3.4.0', '3.4.0'],
  ),
  defect(1333, 'A server does not start if a txn in its log ends with NONODE when it is replayed.', [
    '3.4.1',
    '3.4.1',
  ]),
  defect(1387, 'A server without the file acceptedEpoch writes its value to currentEpoch.', [
    '3.4.0',
    '3.4.5',
  ]),
  defect(
    1489,
    'After a TRUNC, txns go to the old place in the open log file, where no restart finds them.',
    [OLDEST, '3.3.5'],
    ['3.4.0', '3.4.3'],
  ),
  defect(
    1573,
    'A server does not start if a create in its log finds no parent, because the snapshot already lacks it.',
    ['3.4.1', '3.4.5'],
  ),
  {
    issue: 'ZOOKEEPER-2307',
    does: 'A server that could not write an epoch goes on as if it had. If that was acceptedEpoch, it does not start after its next end.',
    in: [
      { first: '3.4.0', last: '3.5.7' },
      { first: '3.6.0', last: '3.6.2' },
    ],
    ...NEW_DATA,
  },
  defect(
    3125,
    'A delete that is replayed over a snapshot may leave an old pzxid in the parent. A client that moves there can miss a watch event.',
    [OLDEST, '3.5.4'],
  ),
  defect(
    3127,
    'A snapshot that begins inside a multi is named as if it had all of it. After a restart, the server lacks the rest.',
    ['3.4.0', '3.5.4'],
  ),
  defect(
    3145,
    'A closeSession that is replayed over a snapshot may leave an old pzxid in a parent. A client that moves there can miss a watch event.',
    [OLDEST, '3.5.10'],
  ),
  defect(
    3231,
    'A purge counts half-written snapshots among those that it keeps, and may delete the last whole one.',
    ['3.1.0', '3.5.10'],
  ),
  defect(
    3249,
    'A create that is replayed over a snapshot may set the cversion and pzxid of the parent back.',
    ['3.4.0', '3.5.10'],
  ),
  defect(
    3701,
    'A learner that could not truncate its log lives on, and silently writes no more snapshots. It can lose data.',
    ['3.3.6', '3.3.6'],
    ['3.4.4', '3.5.6'],
  ),
  defect(
    3781,
    'With snapshot.trust.empty, a follower that has only a log may write no snapshot, so it does not start without the setting.',
    ['3.5.6', '3.5.9'],
    ['3.6.0', '3.6.3'],
  ),
  // ------------------------------------------------------------------------------------- requests and sessions
  defect(
    417,
    'An old request may take effect after its client has moved to another server and sent newer ones.',
    [OLDEST, '3.1.2'],
  ),
  defect(433, 'getACL of the root fails.', [OLDEST, '3.1.2']),
  defect(1055, 'An ACL keeps duplicate entries.', [OLDEST, '3.3.6']),
  {
    issue: 'ZOOKEEPER-1628',
    does: 'A path may have some of the forbidden characters, such as U+001F.',
    in: [{ first: '3.1.0', last: '3.4.14' }],
    reach: 'answers',
    hasNoConsequences: true,
  },
  defect(
    1751,
    'An idle client pings so late that there is no time for a second ping before it leaves its server.',
    [OLDEST, '3.4.5'],
  ),
  defect(1877, 'With skipACL, the leader stores an ACL without checking its form.', [OLDEST, '3.4.14']),
  defect(2193, 'A reconfiguration may give a server an address that another member has.', ['3.5.0', '3.5.0']),
  defect(
    2213,
    'The leader does not check the path of a setData, setACL or check.',
    [OLDEST, '3.4.6'],
    ['3.5.0', '3.5.0'],
  ),
  defect(2725, 'A multi that creates an ephemeral znode does not make a local session global, and fails.', [
    '3.5.0',
    '3.5.3',
  ]),
  defect(2797, 'The leader does not check that a TTL is in range.', ['3.5.3', '3.5.3']),
  defect(2901, 'The ephemeral znodes of sessions from a server with an id above 127 outlive their session.', [
    '3.5.3',
    '3.5.3',
  ]),
  defect(3471, 'If a local session closes while it becomes a global one, its ephemeral znodes may stay.', [
    '3.5.0',
    '3.5.10',
  ]),
  defect(
    3988,
    'With Netty, a server without a quorum throws a NullPointerException at each new connection without TLS, so `ruok` probes fail.',
    ['3.6.3', '3.6.3'],
    ['3.7.0', '3.7.0'],
  ),
  defect(4281, 'The Java client refuses a reply that has exactly the greatest length.', [OLDEST, '3.7.0']),
  defect(
    4475,
    'The Java client also passes NodeChildrenChanged to a recursive watch, if the session has a watch for children below it.',
    ['3.6.0', NEWEST_3_8],
  ),
  defect(
    4743,
    'After 2³² − 1 changes a znode has the version −1, which in a request stands for any version.',
    [OLDEST, '3.9.7'],
  ),
  // ---------------------------------------------------------------------------- met in logs and on real servers
  defect(3644, 'With snapshot.trust.empty, a server that has only a log starts without its data.', [
    '3.5.6',
    '3.5.6',
  ]),
  defect(3758, 'A learner does not connect to a leader whose host answers no ICMP echo.', ['3.6.0', '3.6.0']),
  defect(
    4689,
    'After a fuzzy snapshot, a znode may refer to an ACL that the server lacks. The server may then fail to start.',
    ['3.4.9', '3.4.14'],
    ['3.5.2', NEWEST],
  ),
  {
    ...defect(3713, 'A server begins to serve read-only clients while it still loads its data.', [
      '3.4.0',
      NEWEST,
    ]),
    premise: { setting: 'readOnlyModeEnabled', is: true },
  },
  {
    issue: 'ZABSIM-31',
    does: 'A role ends without waiting for its CommitProcessor, which then applies a txn that the tree already has.',
    in: [
      { first: '3.4.12', last: '3.4.14' },
      { first: '3.5.4', last: NEWEST },
    ],
    ...NEW_DATA,
  },
  defect(
    'ZABSIM-36',
    'A leader forwards what follows the last zxid of a learner, whatever it has sent. So proposals are missing after a SNAP, and the last txn of a DIFF may come twice.',
    ['3.4.0', '3.4.14'],
  ),
  {
    issue: 'ZABSIM-37',
    does: 'A leader that could not write acceptedEpoch goes on, and writes a higher currentEpoch.',
    in: [{ first: '3.4.0', last: NEWEST }],
    ...NEW_DATA,
  },
  {
    issue: 'ZABSIM-39',
    does: 'A server reads its log from the last file whose name is below its snapshot, even if that file is empty.',
    in: [{ first: OLDEST, last: NEWEST }],
    ...NEW_DATA,
  },
  {
    issue: 'ZABSIM-40',
    does: 'An observer begins to serve before it has applied the txns of its DIFF.',
    in: [
      { first: '3.4.10', last: '3.4.14' },
      { first: '3.5.3', last: NEWEST },
    ],
    hasNoConsequences: true,
    workaround: 'Call sync before the first read on a new connection to an observer.',
    premise: 'observers',
  },
  {
    issue: 'ZABSIM-41',
    does: 'With local sessions, a learner drops the requests of a global session whose creation it has not applied.',
    in: [{ first: '3.5.0', last: NEWEST }],
    hasNoConsequences: true,
    ...NO_LOCAL_SESSIONS,
  },
  {
    issue: 'ZABSIM-42',
    does: 'A txn that a server could not write stays in the buffer of its log, and is written in its next role.',
    in: [
      { first: '3.4.9', last: '3.4.14' },
      { first: '3.5.3', last: NEWEST },
    ],
    ...AFTER_FAILED_WRITE,
  },
  {
    issue: 'ZABSIM-43',
    does: 'A leader that reads a damaged record of its log for a DIFF drops the learner, and sends no SNAP.',
    in: [{ first: '3.9.2', last: NEWEST }],
    workaround: 'Let another server lead, and then replace the damaged data.',
    premise: 'dataDamaged',
  },
  {
    issue: 'ZABSIM-44',
    does: 'While a rolling restart adds a server, a leader with the old zoo.cfg counts the acknowledgements of that server.',
    in: [{ first: '3.4.0', last: '3.4.14' }],
    workaround: 'Start the new server only when all others have the new zoo.cfg.',
    premise: 'membersChange',
  },
  {
    issue: 'ZABSIM-45',
    does: 'With quorum SASL, members do not log in when they call back a server that is not in their configuration. So a new or removed server with a lower id than theirs never finds the leader.',
    in: [{ first: '3.5.4', last: NEWEST }],
    workaround: 'Give a new server a higher id than all members.',
    premise: 'membersChange',
  },
  {
    issue: 'ZABSIM-46',
    does: 'A follower applies a txn before its observer master passes it on. An observer that synchronizes in between gets the txn twice, and applies it twice.',
    in: [{ first: '3.6.0', last: NEWEST }],
    workaround: 'Remove observerMasterPort, so that observers connect to the leader.',
    premise: { line: 'observerMasterPort' },
  },
  {
    issue: 'ZABSIM-47',
    does: 'An observer master drops an observer as too far behind if that has a txn which the last election has discarded, as a former voter may. The observer stays out.',
    in: [{ first: '3.6.0', last: NEWEST }],
    workaround: 'Start the observer once without observerMasterPort, so that the leader sends it a SNAP.',
    premise: { line: 'observerMasterPort' },
  },
  defect(
    'ZABSIM-48',
    'A server replays the delete and the create of a znode over a snapshot that has its later children. A quota then counts these children twice.',
    ['3.4.0', '3.8.4'],
    ['3.9.0', '3.9.3'],
  ),
  ...CALL_DEFECTS,
  ...LOAD_DEFECTS,
  ...ADVISORIES,
];
