# Whether a release has fixed each known defect that `npm run tool -- new-release OLD NEW` lists, and why.
# The decisions are model-labelled, from reading the diff of the two sources jars.
3.9.7 to 3.10.0:
  fixed:
    ZOOKEEPER-4743: PrepRequestProcessor.checkAndIncVersion now skips -1, so a version goes from -2 to 0.
  open:
    # Elections. FastLeaderElection only changed how its two threads are named and started.
    ZABSIM-20: FastLeaderElection.lookForLeader still drops a vote that names no valid voter before it looks at the round.
    ZABSIM-21: WorkerReceiver.run only changed its last log line, so it still sends the current vote to a non-voter.
    ZABSIM-22: FastLeaderElection.lookForLeader is unchanged, and still resends its vote only after a silence.
    ZABSIM-26: FastLeaderElection.lookForLeader and FastLeaderElection.getInitId are unchanged, so the same votes count.
    ZABSIM-32: FastLeaderElection.getVoteTracker is unchanged, and still adds the proposed members.
    ZABSIM-38: WorkerReceiver.run only changed its last log line, so it still answers every notification of a non-voter.
    ZABSIM-49: WorkerReceiver.run still answers with LEADING, and Leader.lead has no new timeout for a hanging disk.
    ZABSIM-50: FastLeaderElection.totalOrderPredicate is unchanged, and nothing remembers a failed leader.
    ZABSIM-51: FastLeaderElection.receivedFollowingNotification is unchanged, and still waits for a quorum of other servers.
    # Epochs and broadcast. Leader only changed getDesignatedLeader and a log line, and LearnerHandler only a log line.
    ZOOKEEPER-1653: QuorumPeer.loadDataBase is unchanged, and still refuses a txn that's newer than currentEpoch.
    ZOOKEEPER-1675: Leader.processSync and LeaderZooKeeperServer.setupRequestProcessors are unchanged, so no quorum confirms a sync.
    ZOOKEEPER-4203: Leader.LearnerCnxAcceptor is unchanged, and ZooKeeperServer only changed log lines and a handshake count.
    ZABSIM-1: Leader.processAck is unchanged, and nothing removes the ACKs of a learner that reconnects.
    ZABSIM-2: Leader.getEpochToPropose and Leader.waitForEpochAck are unchanged, so the leader still doesn't step down.
    ZABSIM-37: Leader.getEpochToPropose and QuorumPeer.setAcceptedEpoch are unchanged, so a failed write has the same effect.
    ZABSIM-43: LearnerHandler.syncFollower and LearnerHandler.queueCommittedProposals are unchanged, so a damaged record still leads to no SNAP.
    # Reconfigurations. The diff adds secure client ports and resolves addresses again, but counts no quorum differently.
    ZABSIM-14: Learner.syncWithLeader is unchanged, and the leader still sends the proposed members with NEWLEADER.
    ZABSIM-16: Leader.tryToCommit only fixed a typo in a log line, so waiting proposals keep both quorums.
    ZABSIM-17: Leader.getEpochToPropose and Leader.waitForEpochAck are unchanged, and ask only the committed members.
    ZABSIM-19: The quorum check in Leader.lead is unchanged.
    # Requests. PrepRequestProcessor changed the version wrap, the port check of a reconfig, and how it serializes a multi.
    ZOOKEEPER-4306: A closeSession txn still lists all ephemerals, and the bytecode of jute's BinaryInputArchive has the same length check.
    ZABSIM-5: PrepRequestProcessor still checks the session's owner only when it prepares the request.
    ZABSIM-6: ProposalRequestProcessor and CommitProcessor are unchanged, and FinalRequestProcessor only gained counters.
    ZABSIM-23: SessionTrackerImpl.initializeNextSessionId is unchanged, and still derives ids from the clock alone.
    ZABSIM-25: >-
      The deleteContainer case of PrepRequestProcessor is unchanged. ContainerManager now also deletes containers that
      never had a child, so the race has more occasions.
    ZABSIM-27: PrepRequestProcessor.getRecordForPath and the digest calculation are unchanged.
    ZABSIM-29: ReadOnlyRequestProcessor is unchanged, and still sends its refusal past the requests in the queue.
    ZABSIM-31: CommitProcessor.shutdown and ZooKeeperServer.shutdown are unchanged, so nothing waits for that thread.
    ZABSIM-34: The closeSession case of PrepRequestProcessor is unchanged, and still leaves the parent's childCount alone.
    ZABSIM-41: LearnerSessionTracker and ZooKeeperServer.submitRequestNow are unchanged.
    ZABSIM-55: PrepRequestProcessor.shutdown still doesn't join its thread, and LeaderZooKeeperServer.getLeader is unchanged.
    ZABSIM-58: PrepRequestProcessor.getPendingChanges and PrepRequestProcessor.rollbackPendingChanges are unchanged.
    ZABSIM-62: Leader only changed how getDesignatedLeader compares addresses, so Leader.tryToCommit still writes under its lock.
    # Storage. DataTree only gained TTL counters and deserializes a multi differently. No class that writes files changed.
    ZOOKEEPER-2832: After a SNAP, Learner.syncWithLeader still keeps the old log, and LearnerHandler.syncFollower is unchanged.
    ZOOKEEPER-2846: LearnerHandler.syncFollower and ZKDatabase.getProposalsFromTxnLog are unchanged.
    ZOOKEEPER-4689: ReferenceCountedACLCache only fixed a typo in a message, and DataTree handles ACL references as before.
    ZOOKEEPER-4837: FileTxnSnapLog.truncateLog and ZKDatabase.truncateLog are unchanged, and delete no snapshot.
    ZOOKEEPER-5094: Learner.syncWithLeader and ZKDatabase.truncateLog are unchanged.
    ZABSIM-3: FileTxnSnapLog.fastForwardFromEdits and ZKDatabase.addCommittedProposal are unchanged.
    ZABSIM-4: QuorumPeer.getLastLoggedZxid is unchanged, and SyncRequestProcessor only fixed a typo in a log line.
    ZABSIM-7: SyncRequestProcessor.run starts snapshots as before, and SyncRequestProcessor.shutdown still doesn't wait for one.
    ZABSIM-9: FileTxnLog is unchanged, and QuorumPeer still keeps the open log from one role to the next.
    ZABSIM-13: DataTree.createNode and DataTree.deleteNode only gained counters, so a replayed create does the same.
    ZABSIM-24: PurgeTxnLog and FileSnap are unchanged, and DatadirCleanupManager only changed the unit of its interval.
    ZABSIM-28: SyncRequestProcessor.resetSnapshotStats is unchanged, and still divides by half of the limit.
    ZABSIM-30: FileTxnLog.append is unchanged, and still registers a new file for fsyncs only after it has written the header.
    ZABSIM-33: FileTxnLog.truncate is unchanged.
    # Modes that the model doesn't simulate.
    ZOOKEEPER-3713: ReadOnlyZooKeeperServer is unchanged, and so is the branch of QuorumPeer.run that starts it.
    ZABSIM-45: QuorumCnxManager and SaslQuorumAuthLearner are unchanged.
    ZABSIM-46: Follower and ObserverMaster are unchanged.
    ZABSIM-47: ObserverMaster.startForwarding is unchanged.
