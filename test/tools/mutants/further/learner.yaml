- name: early-commits-forgotten
  mistake: A follower forgets the COMMITs that arrived between NEWLEADER and UPTODATE.
  file: protocol/learner/follower-zookeeper-server.ts
  from: |-
    for (const zxid of committed) this.commit(zxid);
  to: ''

- name: epoch-before-history
  mistake: A follower writes currentEpoch before the txns that belong to it.
  file: protocol/learner/learner-sync.ts
  from: |-
    else this.#logCommitted(() => this.#writeCurrentEpoch(acknowledge));
  to: |-
    else this.#writeCurrentEpoch(() => this.#logCommitted(acknowledge));

- name: old-files-kept-after-snap
  mistake: After a SNAP, a learner keeps its earlier log and snapshots.
  file: protocol/learner/learner-sync.ts
  from: |-
    if (this.#savedSnapshot !== undefined) storage.deleteAllExcept(this.#savedSnapshot);
  to: ''

- name: reports-current-epoch
  mistake: A learner introduces itself with its currentEpoch instead of its acceptedEpoch.
  file: protocol/learner/learner.ts
  from: |-
    makeZxid(storage.acceptedEpoch ?? 0, 0)
  to: |-
    makeZxid(storage.currentEpoch ?? 0, 0)

- name: packets-do-not-count-as-heard
  mistake: Whole packets do not restart the read timeout, so a learner leaves a healthy leader.
  file: protocol/learner/learner.ts
  from: |-
    this.readTimeout.heard();
    if (this.#isBlocked || this.#isInPing) this.#unread.push(packet);
  to: |-
    if (this.#isBlocked || this.#isInPing) this.#unread.push(packet);
