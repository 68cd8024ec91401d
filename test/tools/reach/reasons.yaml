# Why default runs do not take a branch, or why a pair does not meet. README.md explains the form. Model-labelled.

- kind: old release
  why: Only a behaviour of an older release calls this function, or sets this variable.
  branches:
    election/quorum-cnx-manager.ts: ['#whenConnected', '#onConnectEnded']
    leader/leadership-proof.ts: ['add: isProven → true']
    leader/sync-follower.ts: ['#decide: this.#alwaysTruncates → true']
    learner/learner-sync.ts:
      [
        '#flush: !isAsync → false',
        '#flush: isAsync → true',
        '#onUpToDate: !this.#apply → true',
        '#onUpToDate: !this.#apply → false',
      ]
    processors/commit-processor.ts:
      - '#wake: !this.#isAboutToWait → false'
      - '#step: this.#isAboutToWait → true'
      - '#step: !this.#missesWakeUps → false'
    processors/sync-request-processor.ts: [keepRunning, '#onFlushed: this.#hasLostStage → true']
    storage/history.ts:
      - firstHoleBetween
      - 'readHistory: isRefused → true'
      - 'readHistory: hole !== undefined → true'
    storage/txn-log.ts: ['tearAfter: keepsEmptyFile → true']

- kind: old release
  why: Only an older release makes a txn that is too long to be read, or a log file without records.
  branches:
    learner/learner.ts: ["#processPacket: 'txn' in packet && isTooLong → true"]
    processors/prep-request-processor.ts: ['#prepareCloseSession: this.#isTooLong → true']
    storage/history.ts: ['readHistory: files.some((file) => file.records.some(isTooLong)) → true']
    storage/recovery.ts: ['fastForwardDataBase: txns.some(isTooLong) → true']

- kind: old release
  why: Only an older release logs a txn twice, or appends to a file after an incomplete record.
  branches:
    storage/history.ts: ['readHistory: zxid > last → false', 'upToHole: zxid <= last → true']
    storage/txn-log.ts: ['append: newest !== undefined → false']

- kind: old release
  why: Only an older release has no epoch files, or keeps a snapshot that is newer than a TRUNC.
  branches:
    learner/truncate-log.ts: ['truncated: isComplete → false']
    storage/storage.ts: ['#epoch']

- kind: guard
  why: The peer would have to send a packet that the protocol does not allow at this point.
  branches:
    election/quorum-cnx-manager.ts: ["#userOf: packet.type === 'notification' → false"]
    leader/leader.ts: ['onNewLeaderAck: zxid !== this.newLeaderZxid → true']
    leader/learner-handler.ts:
      - '#onPacket: default → taken'
      - '#onLearnerInfo: packet.type !== → true'
      - '#onAckEpoch: packet.type !== → true'
      - '#onNewLeaderAck: packet.type !== → true'
      - '#onBroadcastPacket: default → taken'
    leader/sync-limit-check.ts: ['updateAck: zxid === this.#newest → true']
    learner/follower-zookeeper-server.ts:
      - "processPacket: body?.type === 'reconfig' → false"
      - "processPacket: 'INFORM' → taken"
      - 'logRequest: !isEpochStart → false'
      - commit
    learner/learner-sync.ts:
      - 'processPacket: this.#enforceContinuousProposal → false'
      - '#onFirstPacket: default → taken'
      - '#enforceContinuousProposal'
      - '#onCommit: oldest → true'
      - '#onCommit: oldest.zxid === zxid → false'
      - '#onInform: !this.#enforceContinuousProposal → true'
      - '#apply: !release.syncedTxnsSkipTheCommittedLog && → true'
      - '#logCommitted: !this.#apply → true'
      - '#takeCommitted'
      - "#activate: txn?.body.type === 'reconfig' → false"
    learner/learner-zookeeper-server.ts:
      - 'processPacket: packet.valid → absent'
      - 'processPacket: default → taken'
      - '#onSync: request === undefined → true'
    learner/learner.ts: ['#onLeaderInfo: packet.type !== → true']
    learner/observer-zookeeper-server.ts:
      - 'resume: zxids.has → false'
      - "processPacket: txn.body.type === 'reconfig' → false"
      - "processPacket: 'PROPOSAL' → taken"
      - "processPacket: 'COMMIT' → taken"

- kind: guard
  why: >-
    The code checks that its role or phase still lasts. The end of either cancels its timers, stages and connections, so
    the code is not called then.
  branches:
    election/fast-leader-election.ts:
      - 'step: !this.#isLooking → true'
      - 'step: received !== undefined → false'
      - '#onPollTimeout: !this.#isLooking → true'
    election/quorum-cnx-manager.ts: ['#startConnection: connection === undefined → true']
    leader/leader.ts:
      - 'onAccept: this.#phase → false'
      - '#onDataLoaded: this.#phase → true'
      - '#onAcceptedEpochDurable: this.#phase → true'
      - '#onCurrentEpochDurable: this.#phase → true'
      - 'shutdown: this.#phase → true'
    leader/learner-handler.ts:
      - "isSynced: this.#phase !== 'ended' → false"
      - "#onPacket: 'ended' → taken"
      - '#serializeSnapshot: this.#phase → true'
      - '#sendPackets: this.#isWriting → true'
      - '#sendPackets: written === 0 → true'
      - 'end: this.#phase → true'
    learner/learner.ts:
      - '#ackEpoch: this.#isEnded → true'
      - 'writePacket: this.#connection → false'

- kind: guard
  why: The type allows a value to be missing that is always there at this point.
  branches:
    leader/leader.ts:
      - 'constructor: storage.currentEpoch → absent'
      - '#onDataLoaded: storage.acceptedEpoch → absent'
      - 'isQuorumSynced: sid → absent'
    leader/leadership-proof.ts: ['#hasQuorum: follower.sid → false']
    leader/learner-handler.ts: ['#revalidateSession: this.#leader.zk → absent']
    leader/proposals.ts: ['onApplied: this.#toBeApplied → false']
    learner/learner.ts:
      - '#registerWithLeader: storage.acceptedEpoch → absent'
      - '#onLeaderInfo: storage. → absent'
    processors/final-request-processor.ts: ['#reconfigReply: this.#context.database.tree.getNode → absent']
    processors/prep-request-processor.ts: ['#prepareCloseSession: parent !== undefined → false']
    processors/prep/prepare-op.ts:
      - 'prepareDeleteContainer: !hasPathShape → true'
      - 'prepareDeleteContainer: parent === undefined → true'
    processors/prep/prepare-reconfig.ts:
      - 'prepareReconfig: node === undefined → true'
      - 'newConfiguration: error instanceof ConfigException → false'
    storage/storage.ts: ['truncate: this.snapshots[0] → absent']
    storage/txn-log.ts: ['tearAfter: newest === undefined → true', 'proposalsFrom: files[bad] → absent']

- kind: guard
  why: A multi has no such parts, and a txn that the leader has prepared does not fail when it is applied.
  branches:
    processors/final-request-processor.ts:
      - "#multiResult: 'setACL' → taken"
      - "#multiResult: 'reconfig' → taken"
      - "#multiResult: 'deleteContainer' → taken"
      - 'writeReply: result.err → true'

- kind: not drawn
  why: >-
    Scenarios cannot send a request that cannot be decoded, a check outside of a multi, or an unknown mode or type. Only
    a real client behind `zabsim serve` can.
  branches:
    processors/final-request-processor.ts:
      - '#answer: body.malformed → true'
      - "#answer: 'check' → taken"
      - '#watches: malformed → true'
      - '#watches: isFound === undefined → true'
      - '#addWatch: malformed → true'
    processors/final/read-processor.ts: ['read: body.malformed → true']
    processors/prep-request-processor.ts:
      - "#bodyOf: 'check' → taken"
      - '#bodyOf: body.malformed → true'
      - '#prepareMulti: !this.#canDecode → true'
      - "#prepareMulti: 'malformed' in op → true"
      - '#canDecode: body.malformed → true'
    processors/prep/prepare-op.ts: ['prepareCreate: mode === undefined → true']

- kind: not drawn
  why: Only the page and reports ask for the view of a server.
  branches:
    election/fast-leader-election.ts: [view]
    leader/leader.ts: [view]
    storage/storage-view.ts: ['*']

- kind: not drawn
  why: >-
    The names of drawn servers always resolve, and each zoo.cfg is right. No server has the wildcard, the address or the
    number of another one.
  branches:
    election/quorum-cnx-manager.ts:
      - onListenFailed
      - '#connectOne: address === electionAddress(self) → true'
      - '#connectOne: peer === this.#loopedBack → true'
      - '#finishWorkers: peer === this.#loopedBack → true'
      - '#sendQueued: peer === this.#loopedBack → true'
      - '#ownAddress'
      - '#isWildcard'
      - '#addressToDial'
      - '#receiveConnection: from === self.sid → true'
      - '#receiveConnection: this.#isWildcard → true'

- kind: not drawn
  why: A server that trusts a log without a snapshot may serve a part of the tree, which is outside of the fault model.
  branches:
    storage/history.ts: ['readHistory: trustEmptySnapshot → true']

- kind: not drawn
  why: It takes four billion writes to one znode.
  branches:
    processors/prep/prepare-op.ts: ['nextVersion: version === -2 → true']

- kind: not drawn
  why: Inside the fault model only observers lose data, and only a leader has these phases.
  pairs:
    visitors: [loseSnapshot, wipe, copyData, backup, restore]
    phases:
      - discovery of a leader
      - synchronization of a leader
      - SNAP
      - upgrade of a session
      - close of a session
      - write to the znode
      - write to its parent
      - deletion of a container
      - reconfig

- kind: old release
  why: Only an older release overwrites an epoch file in place, or refuses data that are newer than its epoch.
  branches:
    storage/recovery.ts:
      - 'recoverEpochs: files.emptyEpochFile → true'
      - 'recoverEpochs: isBehind && isRefused → true'
      - "stateAfterRestart: 'refusal' in epochs → true"

- kind: old release
  why: Only an older release sends its members although reconfigEnabled is off.
  branches:
    leader/leader.ts: ['newLeaderPacket: config.reconfigEnabled → false']

- kind: rare
  why: >-
    A reconfiguration has to be outstanding or just committed when a server joins or an election begins, and certain
    servers have to know of it.
  branches:
    election/fast-leader-election.ts: ['#adoptNext', '#notification', '#standIfAhead']
    election/quorum-cnx-manager.ts: ['#addressOf: spec → false']
    leader/learner-handler.ts: ['#onLearnerInfo: (packet.configVersion → true']
    leader/proposals.ts: ['getDesignatedLeader: quorumAddressIn → absent']
    learner/learner-sync.ts: ['processPacket: !this.#activate → false']

- kind: rare
  why: A TRUNC has to go back behind the oldest snapshot, or meet a damaged file, a snapshot or a flush.
  branches:
    learner/learner-sync.ts:
      - '#onFirstPacket: this.#context.needsWholeHistory → true'
      - '#onFirstPacket: isComplete → false'
      - '#startAnew: this.#context.needsWholeHistory → true'
    learner/learner.ts: ['#ackEpoch: needsWholeHistory → true']
    learner/truncate-log.ts: ['truncateLog: release.truncationKeepsNewerSnapshots || → false']
    storage/snapshot-thread.ts: ['whenIdle: this.#isBusy → true']
    storage/storage.ts:
      ['truncate: oldest > zxid → true', 'truncate: this.#flushedZxid > zxid → false', reaches]

- kind: rare
  why: A learner has to be ahead of the leader that it joins, or to have logged txns that this leader has not committed.
  branches:
    leader/discovery.ts: ['#isBehind: learner.currentEpoch > currentEpoch → true']
    leader/proposals.ts: ['startForwarding: txn.zxid > lastSeen → false']
    leader/sync-follower.ts: ['#decide: epochOf(zxid) !== → false']
    learner/learner.ts: ['#onLeaderInfo: newEpoch < acceptedEpoch → true']

- kind: rare
  why: It takes a rare setting or kind of ensemble, together with a certain fault or request.
  branches:
    election/fast-leader-election.ts: ['#onLooking: n.zxid === LOST_DATA → true']
    leader/discovery.ts: ['acknowledge: learner.zxid !== LOST_DATA → false']
    leader/leader.ts: [reportLookingSid]
    processors/prep-request-processor.ts: ['#bodyOf: this.#ensemble === undefined → true']
    processors/prep/prepare-reconfig.ts: ['newConfiguration: lastSeen.groups → true']
    storage/storage.ts: ['proposalsFrom: newest === undefined → true']
    storage/txn-log.ts:
      [
        'proposalsFrom: sizeLimit > 0 → false',
        'proposalsFrom: bad < 0 → false',
        'proposalsFrom: files[bad] → present',
      ]

- kind: rare
  why: Two things have to happen within one short wait of a thread, a connection or a disk.
  branches:
    election/fast-leader-election.ts:
      - 'onNotification: this.#managerQueue.length → true'
      - '#workerReceive: from === this.#context.self.sid → true'
    leader/leader.ts: ['endEarlierConnections: handler.sid → false']
    leader/learner-handler.ts: ['end: this.#sid !== undefined → false']
    learner/learner.ts: ['#connectToLeader: leftMs <= 0 → true', 'shutdown: this.#isEnded → true']
    processors/final-request-processor.ts: ['#multiReply: hasMoved → true']
    processors/prep-request-processor.ts: ['#prepareCreateSession: this.#sessions.checkGlobalSession → true']
    processors/sync-request-processor.ts: ['#onFlushFailed: !this.#isStopped → false']
    storage/storage.ts: ['#loseUnflushed: this.log.lastZxid <= → true']

- kind: rare
  why: Only a log file with more than a thousand txns is packed, and few runs have one.
  branches:
    storage/packed-txns.ts: ['*']
    storage/records.ts: ['*']

- kind: rare
  why: These faults may strike only certain servers, and one of those has to be in the phase.
  pairs:
    visitors: [loseSnapshot, wipe, copyData, backup, restore, flipBit]
    phases: [TRUNC, SNAP of a learner, read-only mode, expiry of a session, move of a session]
