- name: 1124-multi-is-not-forwarded
  mistake: A learner does not forward a multi to its leader.
  issue: ZOOKEEPER-1124
  fix: '839ecef3b'
  file: protocol/learner/learner-zookeeper-server.ts
  from: |-
    if (!needsLeader(request)) return;
  to: |-
    if (!needsLeader(request) || request.body.op === 'multi') return;

- name: 1264-follower-does-not-log-before-uptodate
  mistake: A follower applies the txns that are committed between NEWLEADER and UPTODATE, and never logs them.
  issue: ZOOKEEPER-1264
  fix: 'f8f15de5f'
  file: protocol/learner/learner-sync.ts
  from: |-
    else if (!this.isTreeUnsaved) this.#packetsCommitted.push(zxid);
  to: |-
    else if (!this.isTreeUnsaved && !this.#hasAckedNewLeader) this.#packetsCommitted.push(zxid);

- name: 1282-epoch-is-written-at-uptodate
  mistake: A learner acknowledges NEWLEADER with its old currentEpoch, and writes the new one at UPTODATE.
  issue: ZOOKEEPER-1282
  fix: 'f8f15de5f'
  file: protocol/learner/learner-sync.ts
  from: |-
    else this.#logCommitted(() => this.#writeCurrentEpoch(acknowledge));
  to: |-
    else this.#logCommitted(acknowledge);
  also:
    - file: protocol/learner/learner-sync.ts
      from: |-
        this.#onUpToDate();
      to: |-
        this.#learner.block(true);
        this.#writeCurrentEpoch(() => {
          this.#onUpToDate();
          this.#learner.block(false);
        });

- name: 1552-observer-logs-nothing
  mistake: >-
    An observer does not log the txns that it is informed of. Its disk has only the tree of its last synchronization.
  issue: ZOOKEEPER-1552
  fix: '5891c3593'
  file: protocol/learner/observer-zookeeper-server.ts
  from: |-
    this.sync.processRequest(txn);
  to: ''
  also:
    - file: protocol/learner/learner-sync.ts
      from: |-
        const isLogged = this.#mode === 'DIFF' && !this.#context.release.learnersAlwaysTakeSnapshots;
      to: |-
        const { self, release } = this.#context;
        const isLogged = this.#mode === 'DIFF' && !release.learnersAlwaysTakeSnapshots && self.learnerType !== 'OBSERVER';
    - file: protocol/learner/learner.ts
      from: |-
        isTreeUnsaved: this.#sync?.dropsItsTree,
      to: |-
        isTreeUnsaved: this.#zk instanceof ObserverZooKeeperServer || this.#sync?.dropsItsTree,
  note: >-
    As in the releases of that time, the observer writes a snapshot at NEWLEADER, and loads its tree after each role.

- name: 1784-observer-misses-members-in-synchronization
  mistake: An observer that synchronizes takes INFORMANDACTIVATE for INFORM, and keeps the old members.
  issue: ZOOKEEPER-1784
  fix: '967437328'
  file: protocol/learner/learner-sync.ts
  from: |-
    if (!this.#activate(packet.txn, packet.designatedLeader)) this.#onInformOfReconfig(packet.txn);
  to: |-
    this.#onInformOfReconfig(packet.txn);
  note: ZooKeeper also read the txn from the wrong offset. Packets are objects here.

- name: 2172-members-after-newleader-are-missed
  mistake: A follower does not apply new members that are committed between NEWLEADER and UPTODATE.
  issue: ZOOKEEPER-2172
  fix: 'c38787f35'
  file: protocol/learner/learner-sync.ts
  from: |-
    if (!this.#activate(this.#notLogged(packet.zxid), packet.designatedLeader))
  to: |-
    if (this.#hasAckedNewLeader || !this.#activate(this.#notLogged(packet.zxid), packet.designatedLeader))

- name: 3240-stopped-learner-keeps-its-connection
  mistake: >-
    A learner whose request pipeline has failed leaves the connection to its leader open, and reads nothing from it.
  issue: ZOOKEEPER-3240
  fix: '96eefafce'
  file: protocol/learner/learner.ts
  from: |-
    if (this.#connection !== undefined) connections.close(this.#connection);
  to: |-
    const isLeftOpen = reason === this.#stopping && reason !== Reason.RECONFIG;
    if (this.#connection !== undefined && !isLeftOpen) connections.close(this.#connection);
  also:
    - file: protocol/learner/learner.ts
      from: |-
        if (this.#isBlocked || this.#isInPing) this.#unread.push(packet);
      to: |-
        if (this.#isEnded) return;
        if (this.#isBlocked || this.#isInPing) this.#unread.push(packet);

- name: 3642-unsaved-snapshot-stays-in-memory
  mistake: A learner that loses its leader after SNAP keeps the tree that it has not saved, and may get a DIFF for it.
  issue: ZOOKEEPER-3642
  fix: 'efbd660e1'
  file: protocol/learner/learner.ts
  from: |-
    isTreeUnsaved: this.#sync?.dropsItsTree,
  to: |-
    isTreeUnsaved: this.#sync !== undefined && !mutation.marks.has(this.#sync) && this.#sync.dropsItsTree,
  also:
    - file: protocol/learner/learner-sync.ts
      from: |-
        this.#startAnew(() => database.load(packet.snapshot));
      to: |-
        mutation.marks.add(this);
        this.#startAnew(() => database.load(packet.snapshot));
