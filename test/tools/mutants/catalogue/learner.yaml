- name: follower-acks-before-logging
  mistake: A follower acknowledges a proposal before its log is flushed.
  file: protocol/learner/follower-zookeeper-server.ts
  from: |-
    this.sync.processRequest(txn);
  to: |-
    this.sync.processRequest(txn);
    this.onLogged(txn);

- name: diff-not-flushed
  mistake: A follower acknowledges NEWLEADER without flushing the txns of the DIFF.
  file: protocol/learner/learner-sync.ts
  from: |-
    else this.#flush(logged, next);
  to: |-
    else next();

- name: snap-not-fsynced
  mistake: The snapshot is fsynced after a TRUNC instead of after a SNAP.
  file: protocol/learner/learner-sync.ts
  from: |-
    const fsync = this.#mode !== 'TRUNC'
  to: |-
    const fsync = this.#mode === 'TRUNC'

- name: follower-waits-init-limit
  mistake: A learner whose leader is silent serves its clients for initLimit instead of syncLimit.
  file: protocol/learner/learner-sync.ts
  from: |-
    this.#learner.readTimeout.start(syncLimitMs);
  to: ''
  also:
    - file: protocol/learner/learner-sync.ts
      from: |-
        this.#learner.readTimeout.change(syncLimitMs);
      to: ''

- name: sync-answered-locally
  mistake: A learner answers a sync itself, without asking the leader.
  file: protocol/learner/learner-zookeeper-server.ts
  from: |-
    if (request.body.op === 'sync') this.#pendingSyncs.push(request);
  to: |-
    if (request.body.op === 'sync') {
      this.commitProcessor.commit(request);
      continue;
    }

- name: ping-reports-no-sessions
  mistake: A learner does not tell the leader which clients it has heard.
  file: protocol/learner/learner-zookeeper-server.ts
  from: |-
    touched: this.#sessionTracker.snapshot()
  to: |-
    touched: []

- name: epoch-acked-twice
  mistake: A learner that has accepted an epoch before counts for it again, also with another leader.
  file: protocol/learner/learner.ts
  from: |-
    this.#ackEpoch(newEpoch, -1);
  to: |-
    this.#ackEpoch(newEpoch, storage.currentEpoch ?? 0);

- name: unsaved-tree-kept
  mistake: After a synchronization that broke off, a learner votes with a tree that its disk does not have.
  file: protocol/learner/learner.ts
  from: |-
    isTreeUnsaved: this.#sync?.dropsItsTree,
  to: |-
    isTreeUnsaved: false,

- name: old-learner-keeps-clients
  mistake: A learner that has lost its leader leaves the connections of its clients open.
  file: protocol/learner/learner.ts
  from: |-
    cnxns.closeAll();
  to: ''

- name: observer-does-not-log
  mistake: An observer applies txns without logging them.
  file: protocol/learner/observer-zookeeper-server.ts
  from: |-
    this.sync.processRequest(txn);
  to: ''

- name: observer-skips-diff
  mistake: An observer drops the committed txns that it got before UPTODATE.
  file: protocol/learner/observer-zookeeper-server.ts
  from: |-
    if (zxids.has(txn.zxid))
  to: |-
    if (!zxids.has(txn.zxid))

- name: tree-kept-after-trunc
  mistake: After a TRUNC, the tree still has the txns that were removed from the log.
  file: protocol/learner/truncate-log.ts
  from: |-
    context.loadDatabase();
  to: ''
