/** The sentences with which `zabsim history` describes the signs of scenarios/addons/java/servers/signs.ts. */

const EARLY_ACK =
  'A learner acknowledges NEWLEADER before it has synced the txns of its DIFF. That explains a leader that is established without a quorum of disks.';

const RESENT_STRAY =
  'The learner gets such a txn again, which may replace its log file. That explains an inspection that misses the txn.';

export const SIGN_TEXTS: Readonly<Record<string, readonly string[]>> = {
  'ZABSIM-1': [
    'A leader tells a learner to truncate its outstanding proposals. That explains that truncation, and the commit of these txns.',
  ],
  'ZABSIM-4': [
    'After a failed write, a server takes a new role with txns that its log lacks. That explains their commit, and "cached out of order" at that hole, and a wrong tree once the hole is read.',
    'A session is refused after a server has loaded a log with its creation in such a hole. That explains a false expiry.',
  ],
  'ZABSIM-5': [
    'A session returns to a learner, whose old request is then proposed. That explains requests out of order.',
  ],
  'ZABSIM-7': [
    'After a TRUNC, a server loads an earlier snapshot during which it had applied later txns. That explains a wrong tree.',
    'An inspection loads a snapshot during which the server had applied txns that the log lacks. That explains the tree that it finds.',
  ],
  'ZABSIM-8': [
    'A session returns to a learner, whose old request is then proposed. That explains requests out of order.',
  ],
  'ZABSIM-10': [
    'A learner has lost its leader before UPTODATE, and votes without the txns that it has logged. That explains what the elected leader lacks, or truncates.',
    'It replays such a txn twice, or although no later leader has sent it. That explains a wrong tree.',
    RESENT_STRAY,
  ],
  'ZABSIM-11': [
    'A write is proposed while a setACL of its znode or parent is outstanding. That explains its wrong or missing NOAUTH.',
  ],
  'ZABSIM-12': [
    'A quota for the root is proposed. That explains "Invalid path".',
    'A server that has got such a quota fails with "Invalid path". That explains an ensemble that does not settle.',
  ],
  'ZABSIM-13': [
    'A server loads a snapshot during which a znode was deleted, and then got a child again. That explains a wrong tree.',
  ],
  'ZABSIM-14': [
    'A leader refuses a learner for members that were applied before their commit. That explains a server that is up and does not serve.',
  ],
  'ZABSIM-17': [
    'A leader that knows of proposed members has a quorum of the old ones. That explains that step of this leader.',
  ],
  'ZABSIM-27': [
    'A change of the root is outstanding together with a create or delete below it. That explains a wrong digest of a right tree.',
  ],
  'ZABSIM-28': [
    'A server begins to serve, or proposes a txn, with a snapSizeLimit of 0. That explains an ensemble that does not settle.',
  ],
  'ZABSIM-30': [
    'A process whose log has failed acknowledges a txn without a sync. That explains that commit, and "cached out of order" at a later start.',
    'A log lacks a txn between a failed write and the next sync of that process. That explains "cached out of order" at that hole, and a wrong tree once the hole is read.',
    'A server has taken a new role after a failed write, and has not synced its log since. That explains its "invalid magic number".',
  ],
  'ZABSIM-31': [
    'After a role has ended, its last txn is applied or cached late. That explains a wrong tree, and "cached out of order" for that txn.',
    'The server reports a digest mismatch at that txn. That explains a wrong digest of a right tree.',
  ],
  'ZABSIM-33': [
    'A TRUNC to the zxid of a SNAP, or to the start of an epoch, keeps exactly one more txn. That explains a wrong tree, and the commit of what was kept.',
  ],
  'ZABSIM-36': [
    'A leader sends a SNAP to a learner that has logged one of its outstanding proposals. That explains a commit out of order.',
    'A learner gets the last txn of its DIFF twice. That explains its second delivery, and a wrong tree.',
  ],
  'ZABSIM-37': [
    'A leader goes on after a failed write of its epoch. That explains an acceptedEpoch that is too old.',
  ],
  'ZABSIM-39': [
    'A crash has taken txns just after a roll, and a later snapshot is loaded without replay. That explains the txns that this start has lost.',
  ],
  'ZABSIM-40': [
    'An observer begins to serve before it has applied all txns of its snapshot. That explains its digest at that moment.',
  ],
  'ZABSIM-41': [
    'With local sessions, a request reaches a learner before the creation of its session. That explains a skipped request of that connection.',
  ],
  'ZABSIM-42': [
    'A server replays a txn whose write had failed, and that it has not got again. That explains a wrong tree.',
  ],
  'ZABSIM-43': [
    'A leader with a damaged log loses a LearnerHandler between ACKEPOCH and its answer. That explains a server that is up and does not serve.',
  ],
  'ZABSIM-44': [
    'A leader that has not been restarted commits with the ACK of a server that joins. That explains this commit.',
  ],
  'ZABSIM-45': [
    'A server that is no member has logged in by SASL to one with a higher id, and has found no leader since. That explains that it does not serve.',
  ],
  'ZABSIM-46': [
    'An observer applies the last txn of its SNAP or DIFF again, which a follower has sent once more. That explains a wrong tree until its next SNAP.',
  ],
  'ZABSIM-47': [
    'An observer tells a follower a last txn of an earlier epoch that this one lacks. That explains that it does not serve.',
  ],
  'ZABSIM-49': [
    'A leader with a disk fault has neither served nor given up for initLimit + syncLimit ticks, and servers still join it. That explains a healthy quorum that does not serve.',
  ],
  'ZABSIM-50': [
    'A server that is not healthy has won three elections or more since the last leader that has lasted, and still wins. That explains a healthy quorum that does not serve.',
  ],
  'ZABSIM-51': [
    'A server that looks for a leader has the answer of the leader but not of a quorum, and a fault strikes each follower that has not answered. That explains that it is left out.',
  ],
  'ZABSIM-52': [
    'A server that loads its data could not list its log folder. That explains the txns that it lacks until it serves, and a wrong tree.',
  ],
  'ZABSIM-53': [
    'A TRUNC could not delete a log file. That explains a wrong tree, and "cached out of order".',
  ],
  'ZABSIM-54': [
    'A leader has applied a txn between a TRUNC and NEWLEADER, and has not loaded its tree since. That explains the wrong tree of a learner that needs this txn, or has to truncate it.',
  ],
  'ZABSIM-55': [
    'A leader proposes the next txn of an epoch that it has led before, and no other one. That explains the exit of a follower that gets it, its wrong tree, and "cached out of order".',
  ],
  'ZABSIM-56': [
    'An observer misses only txns that it has got with INFORMANDACTIVATE. That explains its "DIFF sync got proposal".',
  ],
  'ZABSIM-57': [
    'A learner forwards a request that it has got in an earlier role. That explains requests out of order.',
  ],
  'ZABSIM-62': [
    'A call hangs while a leader proposes or commits a reconfiguration. That explains why it serves without a quorum.',
  ],
  'ZOOKEEPER-1628': ['A write has such a character in its path. That explains its answer.'],
  'ZOOKEEPER-1653': [
    'A server has not finished its last synchronization. That explains its "older than the last zxid".',
  ],
  'ZOOKEEPER-2029': [
    'A call of the thread that accepts learners has failed. That explains a server that is left out, while that leader leads.',
  ],
  'ZOOKEEPER-2307': [
    'A failed write of an epoch ends a role, and the next role writes only currentEpoch. That explains an acceptedEpoch that is too old.',
    'A failed write of an epoch ends a role. That explains a vote with another epoch, until that server serves.',
  ],
  'ZOOKEEPER-2325': [
    'A server that loads its data could not list its snapshots. That explains a wrong tree.',
  ],
  'ZOOKEEPER-2332': [
    'A write of the log has failed, or a crash has come before the first sync of a file. That explains the EOFException of that server.',
    'Such a server ends its role and never votes again, or it is an observer. That explains that it does not serve.',
  ],
  'ZOOKEEPER-2418': [
    'A leader that has logged nothing since its last SNAP sends txns from its log. That explains a wrong tree.',
  ],
  'ZOOKEEPER-2846': [
    'A leader sends txns from its log across its last SNAP, or across the snapshot after a TRUNC. That explains a wrong tree, "cached out of order" and "DIFF sync got proposal".',
  ],
  'ZOOKEEPER-2872': [
    'The history of a server ends in a SNAP that it has not synced. That explains a leader that counts on it, and is established without a quorum of disks.',
    'An inspection tries a loss of power, which takes such a SNAP. That explains the data that it misses.',
  ],
  'ZOOKEEPER-3642': [
    'A role has ended between a SNAP and its snapshot, and the server later replays its log across that SNAP. That explains a wrong tree.',
  ],
  'ZOOKEEPER-3863': [
    'A read-only server applies a txn for a session. That explains this txn, and its "Not able to truncate" until it logs again.',
  ],
  'ZOOKEEPER-3911': [EARLY_ACK],
  'ZOOKEEPER-4074': [
    'A send of a learner to its leader hangs, or its socket is full. That explains that it serves without a leader.',
  ],
  'ZOOKEEPER-4203': [
    'A call of the thread that accepts learners has failed before the leader serves. That explains a server that is left out, while that leader leads.',
  ],
  'ZOOKEEPER-4306': [
    'A closeSession of more than twice jute.maxbuffer is proposed. That explains "Unreasonable length".',
    'A leader that has logged such a txn steps down, and never votes again. That explains an ensemble that does not settle.',
  ],
  'ZOOKEEPER-4311': [
    'A server goes on after a failed sync of an epoch file, and starts before it has written that file again. That explains its older epoch, or its refusal of that epoch.',
  ],
  'ZOOKEEPER-4394': [
    'A learner gets a proposal before NEWLEADER, and its COMMIT between that and UPTODATE. That explains its NullPointerException.',
  ],
  'ZOOKEEPER-4643': [
    'A learner has written currentEpoch, and votes without the txns of that DIFF. That explains what the elected leader lacks, or truncates.',
  ],
  'ZOOKEEPER-4646': [EARLY_ACK],
  'ZOOKEEPER-4685': [
    'The first ACK of a learner is for a txn that it has got before NEWLEADER. That explains why its leader cannot handle that ACK.',
  ],
  'ZOOKEEPER-4689': [
    'A server has taken a fuzzy snapshot, or has got a SNAP. That explains its "Failed to fetch acls".',
    'It has loaded such a snapshot, during which an ACL was set. That explains a lost or wrong ACL in its tree, and the answers that depend on it.',
  ],
  'ZOOKEEPER-4712': [
    'A learner has ended a role with a txn that its tree lacks, and replays it twice, or although no later leader has sent it. That explains a wrong tree.',
    'It has logged such a txn behind later ones, or after a failed write and the end of its role, and votes without the end of its log. That explains what the elected leader lacks, or truncates.',
    RESENT_STRAY,
  ],
  'ZOOKEEPER-4837': [
    'A server that has logged nothing since a SNAP gets a TRUNC to before it. That explains its "Not able to truncate".',
    'After a TRUNC, a server loads a snapshot with later txns. That explains a wrong tree, and the commit of what was kept.',
  ],
  'ZOOKEEPER-4886': [
    'An observer has logged in by SASL to a member with a higher id, and has found no leader since. That explains that it does not serve.',
  ],
  'ZOOKEEPER-5094': [
    'A learner has applied txns after a TRUNC, and its role has ended before it has saved its tree. That explains a leader that counts on them, "cached out of order" at that hole, and a wrong tree once the hole is read.',
  ],
};
