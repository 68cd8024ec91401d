- name: truncation-cuts-only-one-file
  mistake: A truncation cuts only the newest file of the log, although the removed txns may begin in an earlier file.
  file: protocol/storage/txn-log.ts
  from: |-
    this.#files = this.#files.map((file) => cutAfter(file, zxid)).filter(hasRecords);
  to: |-
    const newest = this.#files.at(-1);
    this.#files = this.#files.map((file) => (file === newest ? cutAfter(file, zxid) : file)).filter(hasRecords);
- name: purge-drops-log-of-safe-snapshot
  mistake: Autopurge keeps the last snapshot that is certainly on the disk, but deletes the log files that this snapshot needs.
  file: protocol/storage/storage.ts
  from: |-
    const firstZxid = this.log.deleteUpTo(oldest);
  to: |-
    const firstZxid = this.log.deleteUpTo(kept.zxid);
- name: empty-epoch-looks-like-a-hole
  mistake: After a snapshot at the start of an epoch, the replay takes the first txn of a later epoch for a hole.
  file: protocol/storage/history.ts
  from: |-
    const isWithinEpoch = epochOf(zxid) === epochOf(next) && !isEpochStart(zxid);
  to: |-
    const isWithinEpoch = epochOf(zxid) > 0 && (epochOf(zxid) === epochOf(next) || isEpochStart(zxid));
- name: replayed-close-skips-parents
  mistake: The end of a session without ephemeral znodes returns at once, so its replay over a fuzzy snapshot leaves an old pzxid in the parent.
  file: protocol/database/data-tree.ts
  from: |-
    for (const path of paths) {
  to: |-
    if (!this.#ephemerals.has(session)) return;
    for (const path of paths) {
- name: replayed-multi-stops-early
  mistake: A multi stops at its first operation that fails in the tree, although that is normal in a replay over a fuzzy snapshot.
  file: protocol/database/data-tree.ts
  from: |-
    return multiResult(txns.map((sub) => this.#apply(txn, sub)));
  to: |-
    const results: ApplyResult[] = [];
    for (const sub of txns) {
      const result = this.#apply(txn, sub);
      results.push(result);
      if (sub.type !== 'error' && result.err !== ErrorCode.OK) break;
    }
    return multiResult(results);
- name: snapshot-sessions-are-merged
  mistake: Loading a snapshot adds its sessions to those in memory instead of replacing them.
  file: protocol/database/zk-database.ts
  from: |-
    this.clear();
        this.#tree = DataTree.load(snapshot, this.#watches, this.#release);
        this.#sessionsWithTimeouts = new Map(snapshot.sessions);
  to: |-
    this.committedLog.clear();
    this.#tree = DataTree.load(snapshot, this.#watches, this.#release);
    for (const [session, timeOut] of snapshot.sessions) this.#sessionsWithTimeouts.set(session, timeOut);
- name: cleared-ring-keeps-its-start
  mistake: Clearing the committed log does not reset the index of its oldest txn.
  file: protocol/database/committed-log.ts
  from: |-
    this.#ring.length = 0;
        this.#oldest = 0;
  to: |-
    this.#ring.length = 0;
- name: unset-node-counts-as-unchanged
  mistake: setWatches takes a znode with version 0 for unchanged, although it may have been deleted and created again.
  file: protocol/database/set-watches.ts
  from: |-
    else if (node.mzxid <= relativeZxid) watches.addDataWatch(path, connection);
  to: |-
    else if (node.version === 0 || node.mzxid <= relativeZxid) watches.addDataWatch(path, connection);
- name: finished-snapshot-is-not-aborted
  mistake: The end of a role does not abort a snapshot that has read the whole tree, although it may wait for a flush that has failed.
  file: protocol/storage/snapshot-thread.ts
  from: |-
    this.#endWait();
        this.#running = undefined;
  to: |-
    this.#endWait();
    if (this.#running?.next !== undefined) this.#running = undefined;
- name: loaded-log-counts-as-unflushed
  mistake: A server that starts does not count its existing log as flushed, so a failure of its first flush discards the whole log.
  file: protocol/storage/storage.ts
  from: |-
    this.#flushedZxid = this.log.lastZxid;
  to: |-
    this.#flushedZxid = NO_TXNS;
