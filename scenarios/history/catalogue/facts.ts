/** What is known of each defect of ZooKeeper, besides its releases (protocol/release) and its scenario. */
import { NEWEST, type VersionRange } from '../../../protocol/release/versions.ts';
import type { Meaning } from '../../../sim/catalogues/harm.ts';

/**
 * `delay`: something takes longer. `standstill`: servers may never find each other. `refusal`: a server does not start.
 * `answers`: clients get wrong answers or events, or none, while the servers agree on their data.
 */
export type Reach = 'delay' | 'standstill' | 'refusal' | 'answers';

interface Facts {
  /** The worst that it can do. Without this limit, it may also damage the data. */
  readonly reach?: Reach;
  /** It nearly always leaves the data right, so it explains no later failure of the same run. */
  readonly hasNoConsequences?: true;
  /** The words for its signs in scenarios/apps/real-servers/signs.ts. */
  readonly signs?: readonly string[];
  /** A release with one of these defects suffers the same harm in the scenario of this one. */
  readonly sameHarmAs?: readonly string[];
  /** The releases on which the scenario ends otherwise than it states. Without `promise`, it shows nothing there. */
  readonly otherwise?: {
    readonly in: VersionRange;
    readonly harm: Meaning['harm'];
    readonly promise?: string;
  };
  /** What helps without an upgrade. It follows from the cause, and no run has tested it. */
  readonly workaround?: string;
}

const NEW_DATA =
  'Once it has struck: while all other servers serve and have the right data, stop that server, move its data away, and let it get the tree of the leader.';
const AFTER_FAILED_WRITE =
  'Keep free space on the disk of the log, and restart a server at once if a write has failed.';
const CALM_RECONFIG =
  'It is less likely if you change one member at a time, and only while all old and new members are in sync.';
const WITH_VERSION = 'Give each write the version that it expects, so that a late one fails.';
const NO_LOCAL_SESSIONS = 'Leave localSessionsEnabled off.';
const RESOLVE_FIRST = 'Start a server only when its own name resolves.';
const NEW_CLIENT = 'After SESSIONMOVED, close the client, and go on with a new one.';

const EARLY_ACK =
  'A learner acknowledges NEWLEADER before it has synced the txns of its DIFF. That explains a leader that is established without a quorum of disks.';

const RESENT_STRAY =
  'The learner gets such a txn again, which may replace its log file. That explains an inspection that misses the txn.';

const FACTS: Readonly<Record<string, Facts>> = {
  'ZABSIM-1': {
    signs: [
      'A leader tells a learner to truncate its outstanding proposals. That explains that truncation, and the commit of these txns.',
    ],
  },
  'ZABSIM-2': {
    reach: 'standstill',
    workaround: 'Restart the leader, so that the next one chooses a higher epoch.',
  },
  'ZABSIM-3': {
    otherwise: { in: { first: '3.9.4', last: NEWEST }, harm: 'serviceDown', promise: 'crash-recovery' },
    workaround: NEW_DATA,
  },
  'ZABSIM-4': {
    signs: [
      'After a failed write, a server takes a new role with txns that its log lacks. That explains their commit, and "cached out of order" at that hole, and a wrong tree once the hole is read.',
      'A session is refused after a server has loaded a log with its creation in such a hole. That explains a false expiry.',
    ],
    workaround: AFTER_FAILED_WRITE,
  },
  'ZABSIM-5': {
    reach: 'answers',
    signs: [
      'A session returns to a learner, whose old request is then proposed. That explains requests out of order.',
    ],
    workaround: WITH_VERSION,
  },
  'ZABSIM-6': { workaround: 'Leave that property at its default.' },
  'ZABSIM-7': {
    signs: [
      'After a TRUNC, a server loads an earlier snapshot during which it had applied later txns. That explains a wrong tree.',
      'An inspection loads a snapshot during which the server had applied txns that the log lacks. That explains the tree that it finds.',
    ],
    workaround: NEW_DATA,
  },
  'ZABSIM-8': {
    reach: 'answers',
    signs: [
      'A session returns to a learner, whose old request is then proposed. That explains requests out of order.',
    ],
    workaround: WITH_VERSION,
  },
  'ZABSIM-9': { workaround: AFTER_FAILED_WRITE },
  'ZABSIM-10': {
    signs: [
      'A learner has lost its leader before UPTODATE, and votes without the txns that it has logged. That explains what the elected leader lacks, or truncates.',
      'It replays such a txn twice, or although no later leader has sent it. That explains a wrong tree.',
      RESENT_STRAY,
    ],
    sameHarmAs: ['ZOOKEEPER-3911'],
  },
  'ZABSIM-11': {
    reach: 'answers',
    signs: [
      'A write is proposed while a setACL of its znode or parent is outstanding. That explains its wrong or missing NOAUTH.',
    ],
    workaround: 'Rely on a new ACL only for requests that are sent after the answer to its setACL.',
  },
  'ZABSIM-12': {
    signs: [
      'A quota for the root is proposed. That explains "Invalid path".',
      'A server that has got such a quota fails with "Invalid path". That explains an ensemble that does not settle.',
    ],
    workaround: 'Set no quota for the root, and protect /zookeeper/quota with an ACL.',
  },
  'ZABSIM-13': {
    signs: [
      'A server loads a snapshot during which a znode was deleted, and then got a child again. That explains a wrong tree.',
    ],
    workaround: NEW_DATA,
  },
  'ZABSIM-14': {
    signs: [
      'A leader refuses a learner for members that were applied before their commit. That explains a server that is up and does not serve.',
    ],
    workaround: CALM_RECONFIG,
  },
  'ZABSIM-15': { workaround: CALM_RECONFIG },
  'ZABSIM-16': { workaround: CALM_RECONFIG },
  'ZABSIM-17': {
    hasNoConsequences: true,
    signs: [
      'A leader that knows of proposed members has a quorum of the old ones. That explains that step of this leader.',
    ],
    workaround: CALM_RECONFIG,
  },
  'ZABSIM-18': { workaround: CALM_RECONFIG },
  'ZABSIM-19': { workaround: CALM_RECONFIG },
  'ZABSIM-20': { workaround: CALM_RECONFIG },
  'ZABSIM-22': { reach: 'standstill' },
  'ZABSIM-24': { reach: 'refusal', workaround: NEW_DATA },
  'ZABSIM-25': {
    workaround: 'Do not use the path of a container, or of a znode with a TTL, for a persistent znode.',
  },
  'ZABSIM-26': { reach: 'standstill', workaround: CALM_RECONFIG },
  'ZABSIM-27': {
    hasNoConsequences: true,
    signs: [
      'A change of the root is outstanding together with a create or delete below it. That explains a wrong digest of a right tree.',
    ],
    workaround: 'Change the data or the ACL of the root only while nobody creates or deletes its children.',
  },
  'ZABSIM-28': {
    reach: 'standstill',
    signs: [
      'A server begins to serve, or proposes a txn, with a snapSizeLimit of 0. That explains an ensemble that does not settle.',
    ],
    workaround: 'Give snapSizeLimitInKb a large value instead of 0.',
  },
  'ZABSIM-29': {
    reach: 'answers',
    workaround: 'Send no write while the client is in the state ConnectedReadOnly.',
  },
  'ZABSIM-30': {
    signs: [
      'A process whose log has failed acknowledges a txn without a sync. That explains that commit, and "cached out of order" at a later start.',
      'A log lacks a txn between a failed write and the next sync of that process. That explains "cached out of order" at that hole, and a wrong tree once the hole is read.',
      'A server has taken a new role after a failed write, and has not synced its log since. That explains its "invalid magic number".',
    ],
    workaround: AFTER_FAILED_WRITE,
  },
  'ZABSIM-31': {
    signs: [
      'After a role has ended, its last txn is applied or cached late. That explains a wrong tree, and "cached out of order" for that txn.',
      'The server reports a digest mismatch at that txn. That explains a wrong digest of a right tree.',
    ],
    workaround: NEW_DATA,
  },
  'ZABSIM-32': { reach: 'standstill', workaround: CALM_RECONFIG },
  'ZABSIM-33': {
    signs: [
      'A TRUNC to the zxid of a SNAP, or to the start of an epoch, keeps exactly one more txn. That explains a wrong tree, and the commit of what was kept.',
    ],
    workaround: NEW_DATA,
  },
  'ZABSIM-34': { reach: 'answers', workaround: 'Try the delete again after NOTEMPTY.' },
  'ZABSIM-35': { reach: 'answers', workaround: NO_LOCAL_SESSIONS },
  'ZABSIM-36': {
    signs: [
      'A leader sends a SNAP to a learner that has logged one of its outstanding proposals. That explains a commit out of order.',
      'A learner gets the last txn of its DIFF twice. That explains its second delivery, and a wrong tree.',
    ],
  },
  'ZABSIM-37': {
    signs: [
      'A leader goes on after a failed write of its epoch. That explains an acceptedEpoch that is too old.',
    ],
    workaround: NEW_DATA,
  },
  'ZABSIM-38': { reach: 'delay' },
  'ZABSIM-39': {
    signs: [
      'A crash has taken txns just after a roll, and a later snapshot is loaded without replay. That explains the txns that this start has lost.',
    ],
    workaround: NEW_DATA,
  },
  'ZABSIM-40': {
    hasNoConsequences: true,
    signs: [
      'An observer begins to serve before it has applied all txns of its snapshot. That explains its digest at that moment.',
    ],
    workaround: 'Call sync before the first read on a new connection to an observer.',
  },
  'ZABSIM-41': {
    hasNoConsequences: true,
    signs: [
      'With local sessions, a request reaches a learner before the creation of its session. That explains a skipped request of that connection.',
    ],
    workaround: NO_LOCAL_SESSIONS,
  },
  'ZABSIM-42': {
    signs: [
      'A server replays a txn whose write had failed, and that it has not got again. That explains a wrong tree.',
    ],
    workaround: AFTER_FAILED_WRITE,
  },
  'ZABSIM-43': {
    signs: [
      'A leader with a damaged log loses a LearnerHandler between ACKEPOCH and its answer. That explains a server that is up and does not serve.',
    ],
    workaround: 'Let another server lead, and then replace the damaged data.',
  },
  'ZABSIM-44': {
    signs: [
      'A leader that has not been restarted commits with the ACK of a server that joins. That explains this commit.',
    ],
    workaround: 'Start the new server only when all others have the new zoo.cfg.',
  },
  'ZABSIM-45': {
    signs: [
      'A server that is no member has logged in by SASL to one with a higher id, and has found no leader since. That explains that it does not serve.',
    ],
    workaround: 'Give a new server a higher id than all members.',
  },
  'ZABSIM-46': {
    signs: [
      'An observer applies the last txn of its SNAP or DIFF again, which a follower has sent once more. That explains a wrong tree until its next SNAP.',
    ],
    workaround: 'Remove observerMasterPort, so that observers connect to the leader.',
  },
  'ZABSIM-47': {
    signs: [
      'An observer tells a follower a last txn of an earlier epoch that this one lacks. That explains that it does not serve.',
    ],
    workaround: 'Start the observer once without observerMasterPort, so that the leader sends it a SNAP.',
  },
  'ZOOKEEPER-710': { reach: 'answers', workaround: NEW_CLIENT },
  'ZOOKEEPER-1154': { workaround: NEW_DATA },
  'ZOOKEEPER-1277': { workaround: 'Restart the leader before the lower 32 bits of the zxid are used up.' },
  'ZOOKEEPER-1366': { reach: 'answers', workaround: 'Let the clocks of servers slew, and never step.' },
  'ZOOKEEPER-1392': { reach: 'answers' },
  'ZOOKEEPER-1412': { reach: 'answers' },
  'ZOOKEEPER-1413': { reach: 'delay' },
  'ZOOKEEPER-1427': { workaround: NEW_DATA },
  'ZOOKEEPER-1506': {
    reach: 'standstill',
    workaround: 'Give the servers fixed addresses, or restart the others when one has got a new address.',
  },
  'ZOOKEEPER-1628': {
    reach: 'answers',
    hasNoConsequences: true,
    signs: ['A write has such a character in its path. That explains its answer.'],
  },
  'ZOOKEEPER-1653': {
    reach: 'refusal',
    signs: [
      'A server has not finished its last synchronization. That explains its "older than the last zxid".',
    ],
    workaround: NEW_DATA,
  },
  'ZOOKEEPER-1667': { reach: 'answers' },
  'ZOOKEEPER-1675': {
    reach: 'answers',
    workaround: 'Before a read that must be current, make a write instead of a sync.',
  },
  'ZOOKEEPER-2164': {
    reach: 'standstill',
    workaround: 'Write the real address into the own line server.N, and set quorumListenOnAllIPs=true.',
  },
  'ZOOKEEPER-2307': {
    signs: [
      'A failed write of an epoch ends a role, and the next role writes only currentEpoch. That explains an acceptedEpoch that is too old.',
    ],
    workaround: NEW_DATA,
  },
  'ZOOKEEPER-2332': {
    reach: 'refusal',
    signs: [
      'A write of the log has failed, or a crash has come before the first sync of a file. That explains the EOFException of that server.',
      'Such a server ends its role, and never votes again. That explains an ensemble that does not settle.',
    ],
    workaround: 'Move the empty log file away, and start the server again.',
  },
  'ZOOKEEPER-2590': { reach: 'answers' },
  'ZOOKEEPER-2678': { reach: 'delay' },
  'ZOOKEEPER-2832': {
    otherwise: { in: { first: '3.5.0', last: NEWEST }, harm: 'unknown' },
    workaround: NEW_DATA,
  },
  'ZOOKEEPER-2845': { workaround: NEW_DATA },
  'ZOOKEEPER-2846': {
    signs: [
      'A leader sends txns from its log across its last SNAP. That explains a wrong tree, and "cached out of order".',
    ],
    workaround: 'Set zookeeper.snapshotSizeFactor=-1, so that a leader never sends txns from its log.',
  },
  'ZOOKEEPER-2872': {
    signs: [
      'The history of a server ends in a SNAP that it has not synced. That explains a leader that counts on it, and is established without a quorum of disks.',
      'An inspection tries a loss of power, which takes such a SNAP. That explains the data that it misses.',
    ],
  },
  'ZOOKEEPER-2886': { reach: 'answers', workaround: NEW_CLIENT },
  'ZOOKEEPER-2892': { reach: 'answers' },
  'ZOOKEEPER-3056': {
    workaround: 'Before the upgrade, run 3.4 with a small snapCount until each server has a snapshot.',
  },
  'ZOOKEEPER-3188': { reach: 'delay' },
  'ZOOKEEPER-3253': {
    reach: 'answers',
    workaround: 'Replace a client before it has sent two billion requests.',
  },
  'ZOOKEEPER-3320': { reach: 'standstill', workaround: RESOLVE_FIRST },
  'ZOOKEEPER-3593': { reach: 'answers' },
  'ZOOKEEPER-3756': { reach: 'delay' },
  'ZOOKEEPER-3863': {
    signs: [
      'A read-only server applies a txn for a session. That explains this txn, and its "Not able to truncate" until it logs again.',
    ],
    workaround: 'Leave readonlymode.enabled off.',
  },
  'ZOOKEEPER-3911': { signs: [EARLY_ACK] },
  'ZOOKEEPER-3991': { reach: 'standstill', workaround: RESOLVE_FIRST },
  'ZOOKEEPER-4269': { workaround: NEW_DATA },
  'ZOOKEEPER-4306': {
    signs: [
      'A closeSession of more than twice jute.maxbuffer is proposed. That explains "Unreasonable length".',
      'A leader that has logged such a txn steps down, and never votes again. That explains an ensemble that does not settle.',
    ],
    workaround: 'Spread the ephemeral znodes over more sessions, or raise jute.maxbuffer on all servers.',
  },
  'ZOOKEEPER-4311': {
    signs: [
      'A server goes on after a failed sync of an epoch file, and starts before it has written that file again. That explains its older epoch, or its refusal of that epoch.',
    ],
    workaround: NEW_DATA,
  },
  'ZOOKEEPER-4394': {
    signs: [
      'A learner gets a proposal before NEWLEADER, and its COMMIT between that and UPTODATE. That explains its NullPointerException.',
    ],
    workaround:
      'The learner tries again by itself. Wait until it serves before you stop another server, and reduce the writes if it keeps failing.',
  },
  'ZOOKEEPER-4466': { reach: 'answers', workaround: 'Give persistent watches a client of their own.' },
  'ZOOKEEPER-4471': { reach: 'answers' },
  'ZOOKEEPER-4472': { reach: 'answers' },
  'ZOOKEEPER-4508': { reach: 'answers' },
  'ZOOKEEPER-4541': { workaround: NEW_DATA },
  'ZOOKEEPER-4643': {
    signs: [
      'A learner has written currentEpoch, and votes without the txns of that DIFF. That explains what the elected leader lacks, or truncates.',
    ],
  },
  'ZOOKEEPER-4646': { signs: [EARLY_ACK], sameHarmAs: ['ZOOKEEPER-3911'] },
  'ZOOKEEPER-4685': {
    signs: [
      'The first ACK of a learner is for a txn that it has got before NEWLEADER. That explains why its leader cannot handle that ACK.',
    ],
  },
  'ZOOKEEPER-4689': {
    signs: [
      'A server has taken a fuzzy snapshot, or has got a SNAP. That explains its "Failed to fetch acls".',
    ],
  },
  'ZOOKEEPER-4712': {
    signs: [
      'A learner has ended a role with a txn that its tree lacks, and replays it twice, or although no later leader has sent it. That explains a wrong tree.',
      'It has logged such a txn behind later ones, and votes without the end of its log. That explains what the elected leader lacks, or truncates.',
      RESENT_STRAY,
    ],
    workaround: NEW_DATA,
  },
  'ZOOKEEPER-4728': { reach: 'standstill', workaround: RESOLVE_FIRST },
  'ZOOKEEPER-4799': { reach: 'answers', workaround: 'Put no secret into the name of a znode.' },
  'ZOOKEEPER-4837': {
    signs: [
      'A server that has logged nothing since a SNAP gets a TRUNC to before it. That explains its "Not able to truncate".',
      'After a TRUNC, a server loads a snapshot with later txns. That explains a wrong tree, and the commit of what was kept.',
    ],
    workaround: NEW_DATA,
  },
  'ZOOKEEPER-4886': {
    signs: [
      'An observer has logged in by SASL to a member with a higher id, and has found no leader since. That explains that it does not serve.',
    ],
    workaround: 'Give observers higher ids than all voters.',
  },
  'ZOOKEEPER-4921': { reach: 'answers' },
  'ZOOKEEPER-4925': { workaround: NEW_DATA },
};

export const factsOf = (issue: string): Facts => FACTS[issue] ?? {};
