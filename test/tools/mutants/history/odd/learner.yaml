- name: 483-unsent-ack-ends-the-process
  mistake: A follower exits if it has flushed a txn and the connection for its ACK is gone.
  issue: ZOOKEEPER-483
  fix: 'b12aad638'
  file: protocol/learner/learner.ts
  from: |-
    if (!this.#isEnded) this.#output?.write(packet, writer);
  to: |-
    if (this.#isEnded && this.#zk !== undefined && packet.type === 'ACK')
      this.#context.host.exit(1, 'Severe unrecoverable error');
    if (!this.#isEnded) this.#output?.write(packet, writer);

- name: 1367-synchronization-skips-sessions
  mistake: Txns that a learner applies during synchronization do not change its table of sessions.
  issue: ZOOKEEPER-1367
  fix: '73af50a8a'
  file: protocol/learner/learner-sync.ts
  from: |-
    database.apply(isFuzzy ? { ...txn, digest: undefined } : txn);
  to: |-
    if (txn.body.type.endsWith('Session')) database.tree.applyTxn(txn);
    else database.apply(isFuzzy ? { ...txn, digest: undefined } : txn);

- name: 1551-observer-does-not-log-before-uptodate
  mistake: An observer applies the txns that arrive between NEWLEADER and UPTODATE, and never logs them.
  issue: ZOOKEEPER-1551
  fix: 'adedc7a42'
  file: protocol/learner/learner-sync.ts
  from: |-
    if (this.isTreeUnsaved) {
    this.#apply(txn);
  to: |-
    if (this.isTreeUnsaved || (this.#hasAckedNewLeader && this.#packetsNotLogged.size === 0)) {
      this.#apply(txn);

- name: 1851-create2-is-not-forwarded
  mistake: A learner does not forward create2 to its leader.
  issue: ZOOKEEPER-1851
  fix: 'bcf09c846'
  file: protocol/learner/learner-zookeeper-server.ts
  from: |-
    if (!needsLeader(request)) return;
  to: |-
    if (!needsLeader(request) || request.body.op === 'create2') return;

- name: 1865-connecting-ignores-init-limit
  mistake: A learner makes five attempts of syncLimit each to connect to its leader, also when initLimit is over.
  issue: ZOOKEEPER-1865
  fix: '22ccb2e0f'
  file: protocol/learner/learner.ts
  from: |-
    const leftMs = deadlineMs - host.elapsedMs;
  to: |-
    const leftMs = this.#context.syncLimitMs;
  also:
    - file: protocol/learner/learner.ts
      from: |-
        attempt === MAX_ATTEMPTS || deadlineMs - host.elapsedMs <= delayMs
      to: |-
        attempt === MAX_ATTEMPTS

- name: 2355-zxid-of-diff-is-taken-early
  mistake: A learner takes the zxid of DIFF as its own before it has the txns.
  issue: ZOOKEEPER-2355
  fix: '697101810'
  file: protocol/learner/learner-sync.ts
  from: |-
    else this.#keepTree();
  to: |-
    else {
      this.#keepTree();
      database.lastProcessedZxid = packet.zxid;
    }

- name: 3701-failed-trunc-loses-snapshots
  mistake: A learner that could not truncate its log lives on, and from then on only pretends to write snapshots.
  issue: ZOOKEEPER-3701
  fix: 'a4bc9857e'
  file: protocol/learner/truncate-log.ts
  from: |-
    host.exit(13, `not able to truncate the log ${formatZxid(zxid)}`)
  to: |-
    (mutation.marks.add(storage), done(false))
  also:
    - file: protocol/storage/storage.ts
      from: |-
        this.#writes.snapshot.push({ done: onWritten, failed });
      to: |-
        if (mutation.marks.has(this)) return done();
        this.#writes.snapshot.push({ done: onWritten, failed });
