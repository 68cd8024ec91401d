- name: 367-only-the-newest-snapshot-is-tried
  mistake: A server does not start if its newest snapshot is damaged, although an older one is whole.
  issue: ZOOKEEPER-367
  fix: '1e1ccdcfb'
  file: protocol/storage/storage.ts
  from: |-
    return readHistory(this.#snapshots, this.log.files, this.#config, this.#release);
  to: |-
    return readHistory(this.#snapshots.slice(-1), this.log.files, this.#config, this.#release);

- name: 1097-quotas-are-not-loaded
  mistake: A server that loads a snapshot does not learn which znodes have a quota.
  issue: ZOOKEEPER-1097
  fix: '80fac0914'
  file: protocol/database/data-tree.ts
  from: |-
    tree.quotas.setUp();
  to: ''

- name: 1109-server-outlives-its-log-thread
  mistake: When the log cannot be written, its thread ends, and the server keeps its role.
  issue: ZOOKEEPER-1109
  fix: 'f08e26fc1'
  file: protocol/processors/sync-request-processor.ts
  from: |-
    if (!this.#isStopped) this.#notifyStopping(reason);
  to: ''

- name: 1269-replayed-multi-leaves-the-parent
  mistake: A replayed create inside a multi that finds its znode does not correct cversion and pzxid of the parent.
  issue: ZOOKEEPER-1269
  fix: 'e44601d12'
  file: protocol/database/data-tree.ts
  from: |-
    if (!isLost || body.type === 'create') this.#raiseCversion(parent, body.parentCVersion, txn.zxid);
  to: |-
    if (existing === undefined || txn.body.type !== 'multi')
      this.#raiseCversion(parent, body.parentCVersion, txn.zxid);
  note: >-
    It needs a parent that is deleted and created again, and a multi that creates its child, all while one snapshot is
    taken.

- name: 1333-replayed-nonode-stops-the-start
  mistake: A server does not start if a replayed txn other than a create ends with NONODE.
  issue: ZOOKEEPER-1333
  fix: 'c85f61aee'
  file: protocol/storage/recovery.ts
  from: |-
    database.apply(txn);
  to: |-
    const { err } = database.apply(txn);
    if (cause === 'replay' && err === -101 && !('parentCVersion' in txn.body))
      return host.exit(1, 'Unable to load database on disk');

- name: 1387-accepted-epoch-goes-to-the-wrong-file
  mistake: A server without the file acceptedEpoch writes its value to currentEpoch.
  issue: ZOOKEEPER-1387
  fix: 'c84f7ef14'
  file: protocol/storage/storage.ts
  from: |-
    this.#host.write('writeEpoch', file, epoch);
  to: |-
    this.#host.write('writeEpoch', this.#epochs[file] === undefined ? 'currentEpoch' : file, epoch);
  equivalent: >-
    A missing acceptedEpoch is recovered as currentEpoch (a difference from ZooKeeper), so the mutant writes to
    currentEpoch the value that this file has. The next start recovers the same two epochs, and a server writes
    acceptedEpoch before currentEpoch can rise.

- name: 1489-appends-after-trunc-are-lost
  mistake: After a TRUNC, txns go to the old place in the open log file, where no restart finds them.
  issue: ZOOKEEPER-1489
  fix: '43eedab16'
  file: protocol/storage/storage.ts
  from: |-
    this.log.truncate(end);
  to: |-
    if (this.log.currentLength > 0) mutation.marks.add(this);
    this.log.truncate(end);
  also:
    - file: protocol/storage/storage.ts
      from: |-
        this.#host.write('appendTxn', txn);
      to: |-
        if (!mutation.marks.has(this)) this.#host.write('appendTxn', txn);
    - file: protocol/storage/storage.ts
      from: |-
        this.log.roll();
      to: |-
        mutation.marks.delete(this);
        this.log.roll();

- name: 1573-missing-parent-stops-the-start
  mistake: A server does not start if a replayed create finds no parent.
  issue: ZOOKEEPER-1573
  fix: '523a77678'
  file: protocol/storage/recovery.ts
  from: |-
    database.apply(txn);
  to: |-
    const { err } = database.apply(txn);
    if (cause === 'replay' && err === -101 && 'parentCVersion' in txn.body)
      return host.exit(1, 'Unable to load database on disk');

- name: 2307-epoch-counts-before-it-is-written
  mistake: A server takes a new epoch for accepted even if it could not write it.
  issue: ZOOKEEPER-2307
  fix: '19d85670a'
  file: protocol/storage/storage.ts
  from: |-
    this.#writes.epoch.push({ done: onWritten, failed });
  to: |-
    this.#epochs[file] = epoch;
    this.#writes.epoch.push({ done: onWritten, failed });

- name: 3125-replayed-delete-leaves-the-pzxid
  mistake: A replayed delete whose znode is missing leaves the pzxid of the parent.
  issue: ZOOKEEPER-3125
  fix: '6651a126c'
  file: protocol/database/data-tree.ts
  from: |-
    if (zxid > parent.pzxid) {
  to: |-
    if (zxid > parent.pzxid && this.#nodes.has(path)) {

- name: 3125-replayed-delete-lowers-the-pzxid
  mistake: A replayed delete sets the pzxid of the parent back.
  issue: ZOOKEEPER-3125
  fix: 'db53d0286'
  file: protocol/database/data-tree.ts
  from: |-
    if (zxid > parent.pzxid) {
  to: |-
    if (zxid !== parent.pzxid) {

- name: 3145-replayed-close-leaves-the-pzxid
  mistake: >-
    A replayed closeSession deletes only what the session still owns in the tree, so a parent keeps an old pzxid.
  issue: ZOOKEEPER-3145
  fix: '42ea26b75'
  file: protocol/database/data-tree.ts
  from: |-
    this.killSession(txn.sessionId, txn.zxid, body.paths);
  to: |-
    const owned = this.getEphemerals(txn.sessionId);
    this.killSession(txn.sessionId, txn.zxid, body.paths.filter((path) => owned.has(path)));

- name: 3249-replayed-create-lowers-the-cversion
  mistake: A replayed create whose znode is missing sets cversion and pzxid of the parent back.
  issue: ZOOKEEPER-3249
  fix: 'bc24f7c01'
  file: protocol/database/data-tree.ts
  from: |-
    if (existing !== undefined) {
  to: |-
    if (existing === undefined) {
      parent.cversion = body.parentCVersion;
      parent.pzxid = txn.zxid;
      this.#changed(parent);
    } else {
  equivalent: >-
    A snapshot shows only txns that are replayed before the server serves or votes. So the last create below the
    parent is replayed too, and raises cversion and pzxid again, and each later delete raises pzxid. Only states in
    the middle of the replay differ, and no client and no snapshot sees them.

- name: 3781-trusted-log-gets-no-snapshot
  mistake: >-
    With snapshot.trust.empty, a follower that has only a log writes no snapshot, so it still needs the setting.
  issue: ZOOKEEPER-3781
  fix: '1214d3bf6'
  file: protocol/server-main.ts
  from: |-
    if (snapshot === undefined && !release.youngServersHaveNoSnapshot)
  to: |-
    if (snapshot === undefined && lastZxid === NO_TXNS && !release.youngServersHaveNoSnapshot)
  note: >-
    It needs trustEmptySnapshot and a disk without any snapshot, and no rule demands the snapshot.

- name: 1427-epoch-file-is-overwritten
  mistake: An epoch file is overwritten in place, so a crash can leave it empty.
  issue: ZOOKEEPER-1427
  fix: 'e2ad10535'
  file: protocol/storage/storage.ts
  from: |-
    this.#release.epochFilesAreOverwritten
  to: |-
    true

- name: 3127-zxid-advances-inside-a-multi
  mistake: >-
    The last zxid advances with the first operation of a multi, so a snapshot that begins then lacks the others for
    good.
  issue: ZOOKEEPER-3127
  fix: 'e501d9cc6'
  file: protocol/database/data-tree.ts
  from: |-
    return multiResult(txns.map((sub) => this.#apply(txn, sub)));
  to: |-
    const results = txns.map((sub) => {
      const result = this.#apply(txn, sub);
      if (txn.zxid > this.lastProcessedZxid) this.lastProcessedZxid = txn.zxid;
      return result;
    });
    return multiResult(results);

- name: 3231-purge-counts-half-written-snapshots
  mistake: A purge counts half-written snapshots among those that it keeps.
  issue: ZOOKEEPER-3231
  fix: '2abdfbc26'
  file: protocol/storage/storage.ts
  from: |-
    const candidates = this.snapshots;
  to: |-
    const candidates = this.#snapshots;

- name: 4269-unrenamed-epoch-is-ignored
  mistake: A server does not start if its new currentEpoch was written, but not yet renamed.
  issue: ZOOKEEPER-4269
  fix: 'cdddda4c5'
  file: protocol/storage/recovery.ts
  from: |-
    release.unrenamedEpochIsIgnored
  to: |-
    true
