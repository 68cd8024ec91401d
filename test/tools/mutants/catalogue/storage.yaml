- name: aborted-snapshot-written
  mistake: A snapshot that was abandoned at the end of a role is written all the same.
  file: protocol/storage/snapshot-thread.ts
  from: |-
    if (this.#running !== running) return;
  to: ''

- name: snapshot-waiter-forgotten
  mistake: What waits for a running snapshot does not continue when it is written.
  file: protocol/storage/snapshot-thread.ts
  from: |-
    then?.();
  to: ''

- name: replay-skips-first-file
  mistake: A restart does not read the log file that began before the snapshot.
  file: protocol/storage/history.ts
  from: |-
    logs.slice(Math.max(0, first))
  to: |-
    logs.slice(first + 1)

- name: replay-crosses-hole
  mistake: A restart replays the first txn behind a hole in the log.
  file: protocol/storage/history.ts
  from: |-
    txns.slice(0, first)
  to: |-
    txns.slice(0, first + 1)

- name: replay-skips-committed-log
  mistake: Replayed txns are missing in the committed log.
  file: protocol/storage/recovery.ts
  from: |-
    database.committedLog.add(txn);
  to: ''

- name: trunc-deletes-its-snapshot
  mistake: A TRUNC also deletes the snapshot that ends exactly at its zxid, or the oldest one.
  file: protocol/storage/storage.ts
  from: |-
    snapshot.zxid > last
  to: |-
    snapshot.zxid >= last

- name: lost-txns-unnoticed
  mistake: After a failed write, a server keeps the txns in its tree that its log has lost.
  file: protocol/storage/storage.ts
  from: |-
    this.#hasLostTxns = true;
  to: ''

- name: idle-while-writing
  mistake: The disk counts as idle while writes are unfinished, so an election begins before the log is flushed.
  file: protocol/storage/storage.ts
  from: |-
    Object.values(this.#writes).some(
  to: |-
    Object.values(this.#writes).every(

- name: purge-deletes-needed-log
  mistake: A purge also deletes the log file with the first txns after the oldest snapshot that it keeps.
  file: protocol/storage/txn-log.ts
  from: |-
    const first = this.#files.findLastIndex((file) => firstOf(file) <= zxid);
  to: |-
    const first = this.#files.findIndex((file) => firstOf(file) > zxid);
