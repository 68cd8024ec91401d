- name: longer-log-of-old-epoch-refused
  mistake: >-
    A new leader takes a follower with a higher zxid for more recent, even if its currentEpoch is lower.
  file: protocol/leader/discovery.ts
  from: |-
    (learner.currentEpoch === currentEpoch && learner.zxid > zxid)
  to: |-
    learner.zxid > zxid

- name: diff-proposals-are-timed
  mistake: >-
    The leader also times the proposals of a DIFF, which get no ACK, and drops the follower after syncLimit.
  file: protocol/leader/sync-limit-check.ts
  from: |-
    if (!this.#isStarted) return;
  to: ''

- name: observer-sync-unanswered
  mistake: The leader sends SYNC only to a learner that still gets proposals, so never to an observer.
  file: protocol/leader/leader.ts
  from: |-
    this.#learnerOn(request.owner)?.queuePacket({ type: 'SYNC' });
  to: |-
    const learner = this.#learnerOn(request.owner);
    if (learner !== undefined && this.proposals.isForwardingTo(learner)) learner.queuePacket({ type: 'SYNC' });

- name: snap-skips-unapplied-commits
  mistake: >-
    After a SNAP the leader forwards from its last commit, although its tree may not have the last commits
    yet.
  file: protocol/leader/sync-follower.ts
  from: |-
    currentZxid: leader.lastProcessedZxid
  to: |-
    currentZxid: leader.lastCommitted
