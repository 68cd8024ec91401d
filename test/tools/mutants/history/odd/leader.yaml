- name: 87-follower-without-acks-stays
  mistake: A follower that answers PINGs but acknowledges nothing is never dropped.
  issue: ZOOKEEPER-87
  fix: 'eb1cb7292'
  file: protocol/leader/learner-handler.ts
  from: |-
    if (!this.#syncLimitCheck.isWithinLimit(this.#context.host.elapsedMs)) {
    this.end(Reason.ACK_TIMEOUT);
    return;
    }
  to: ''

- name: 1319-empty-server-gets-empty-diff
  mistake: >-
    Until its first proposal a leader takes 0 for its last zxid, so it tells a server without data that it lacks
    nothing.
  issue: ZOOKEEPER-1319
  fix: '22e2d238c'
  file: protocol/leader/learner-handler.ts
  from: |-
    const plan = syncFollower(this.#peerLastZxid, this.#leader.history, release);
  to: |-
    const { history, proposals, newLeaderZxid } = this.#leader;
    const looksEqual = this.#peerLastZxid === 0 && proposals.lastProposed === newLeaderZxid;
    const lastCommitted = looksEqual ? this.#peerLastZxid : history.lastCommitted;
    const plan = syncFollower(this.#peerLastZxid, { ...history, lastCommitted }, release);

- name: 1343-epoch-equals-an-accepted-one
  mistake: The new epoch is not raised for a server that has accepted exactly this epoch.
  issue: ZOOKEEPER-1343
  fix: '1a556bd13'
  file: protocol/leader/discovery.ts
  from: |-
    lastAcceptedEpoch >= this.#epoch
  to: |-
    lastAcceptedEpoch > this.#epoch

- name: 1465-needless-snap
  mistake: After an election, a learner that lacks nothing gets the whole tree.
  issue: ZOOKEEPER-1465
  fix: '72d9f30dc'
  file: protocol/leader/learner-handler.ts
  from: |-
    const plan = syncFollower(this.#peerLastZxid, this.#leader.history, release);
  to: |-
    const { history, proposals } = this.#leader;
    const right = syncFollower(this.#peerLastZxid, history, release);
    const isMissed = this.#peerLastZxid === history.lastCommitted && this.#peerLastZxid !== proposals.lastProposed;
    const plan = isMissed
      ? ({ ...right, mode: 'SNAP', packets: [], currentZxid: history.lastProcessedZxid } as const)
      : right;

- name: 1521-synchronization-gets-sync-limit
  mistake: The leader waits only syncLimit, and not initLimit, for a learner that synchronizes.
  issue: ZOOKEEPER-1521
  fix: '5c3f97de9'
  file: protocol/leader/learner-handler.ts
  from: |-
    this.#readTimeout.start(initLimitMs);
  to: |-
    this.#readTimeout.start(syncLimitMs);
  note: This is the bug as the branch 3.3 had it.

- name: 1521-broadcast-keeps-init-limit
  mistake: In broadcast the leader still waits initLimit, and not syncLimit, for a silent learner.
  issue: ZOOKEEPER-1521
  fix: '319190660'
  file: protocol/leader/learner-handler.ts
  from: |-
    this.#readTimeout.start(this.#context.syncLimitMs);
  to: |-
    this.#readTimeout.start(this.#context.initLimitMs);
  note: This is the bug as the branch 3.4 had it.

- name: 1697-synchronizing-learner-is-not-counted
  mistake: >-
    A learner counts for the quorum only from its first packet in broadcast on, except in the first ticks of the
    leader.
  issue: ZOOKEEPER-1697
  fix: 'e1574fad8'
  file: protocol/leader/learner-handler.ts
  from: |-
    this.#tickOfNextAckDeadline = leader.tick + config.initLimit + config.syncLimit;
  to: |-
    this.#tickOfNextAckDeadline = config.syncLimit;

- name: 1699-leader-without-the-proposed-members
  mistake: A leader stays although it has no quorum of the proposed members.
  issue: ZOOKEEPER-1699
  fix: '2e72f4775'
  file: protocol/leader/tick-loop.ts
  from: |-
    return membership.verifiers.every((one) => one.containsQuorum(followers));
  to: |-
    return verifier.containsQuorum(followers);

- name: 1783-first-configuration-has-no-version
  mistake: The first configuration keeps the version 0, like that of a server that was never in the ensemble.
  issue: ZOOKEEPER-1783
  fix: 'c56db03e6'
  file: protocol/leader/leader.ts
  from: |-
    if (lastSeen.version === NO_TXNS) membership.setLastSeen({ ...current, version: this.newLeaderZxid });
  to: ''

- name: 2033-new-epoch-is-truncated
  mistake: >-
    A learner whose history ends at the start of an epoch, like that of the leader, gets a TRUNC to the last txn.
  issue: ZOOKEEPER-2033
  fix: '3a7c6a5f0'
  file: protocol/leader/sync-follower.ts
  from: |-
    if (leader.lastCommitted === peerLastZxid) {
  to: |-
    if (leader.lastCommitted === peerLastZxid && peerLastZxid > max)
      return { mode: 'TRUNC', packets: [{ type: 'TRUNC', zxid: max }], currentZxid: max, ...window };
    if (leader.lastCommitted === peerLastZxid) {

- name: 2201-blocked-snap-stops-the-leader
  mistake: >-
    The leader applies no txn while it waits to write a SNAP to one learner, because it holds the lock of a znode.
  issue: ZOOKEEPER-2201
  fix: '71dd96a23'
  file: protocol/leader/learner-handler.ts
  from: |-
    this.#context.host.flush(this.connection);
  to: |-
    mutation.marks.add(this.#context.stages);
    this.#context.host.flush(this.connection);
  also:
    - file: protocol/processors/commit-processor.ts
      from: |-
        if (committed === undefined) return false;
      to: |-
        if (committed === undefined || mutation.marks.has(this.#stages)) return false;
    - file: protocol/leader/learner-handler.ts
      from: |-
        this.queuePacket(this.#leader.newLeaderPacket);
      to: |-
        const { stages } = this.#context;
        if (this.#phase === 'send SNAP' && mutation.marks.delete(stages)) stages.wake('CommitProcessor');
        this.queuePacket(this.#leader.newLeaderPacket);
    - file: protocol/leader/learner-handler.ts
      from: |-
        this.#phase = 'ended';
      to: |-
        const { stages } = this.#context;
        if (this.#phase === 'send SNAP' && mutation.marks.delete(stages)) stages.wake('CommitProcessor');
        this.#phase = 'ended';
  note: >-
    Locks are not simulated. Every txn waits here; in ZooKeeper, all from the first one that changes that znode.

- name: 2247-leader-without-a-log-stays
  mistake: A leader that cannot write its log stops its pipeline, and stays the leader.
  issue: ZOOKEEPER-2247
  fix: 'a9a062482'
  file: protocol/leader/leader-zookeeper-server.ts
  from: |-
    (reason) => leader.notifyStopping(reason)
  to: |-
    () => (context.cnxns.closeAll(), this.shutdown({ leader } as LeaderOwner))

- name: 2819-members-spread-without-reconfig
  mistake: >-
    Without reconfigEnabled, a learner takes over the members of its leader, so a rolling restart cannot change them.
  issue: ZOOKEEPER-2819
  fix: 'ddf036490'
  file: protocol/server-context.ts
  from: |-
    if (!this.config.reconfigEnabled || config.version <= before.version) return false;
  to: |-
    if (config.version <= before.version) return false;
  also:
    - file: protocol/server-context.ts
      from: |-
        return this.config.reconfigEnabled || this.release.membersSpreadAnyway;
      to: |-
        return true;

- name: 2959-observers-accept-the-epoch
  mistake: Observers count for the two quorums of discovery.
  issue: ZOOKEEPER-2959
  fix: '088dfdf18'
  file: protocol/leader/discovery.ts
  from: |-
    this.#connectingFollowers = new AckTracker(...init.verifiers);
    this.#electingFollowers = new AckTracker(...init.verifiers);
  to: |-
    const verifiers = init.verifiers.map((one): QuorumVerifier => {
      if (one.constructor.name !== 'QuorumMaj' || init.verifiers.length > 1) return one;
      const everybody = Object.assign(new Set<Sid>(), { has: () => true });
      const containsQuorum = (acks: ReadonlySet<Sid>): boolean => 2 * acks.size > one.votingMembers.size;
      return { votingMembers: everybody, weightOf: () => 1, containsQuorum };
    });
    this.#connectingFollowers = new AckTracker(...verifiers);
    this.#electingFollowers = new AckTracker(...verifiers);
