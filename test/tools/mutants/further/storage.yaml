- name: fuzzy-snapshot-outruns-log
  mistake: A snapshot waits for the log up to its first txn instead of its last.
  file: protocol/storage/snapshot-thread.ts
  from: |-
    storage.whenFlushed(database.lastProcessedZxid, write);
  to: |-
    storage.whenFlushed(running.zxid, write);

- name: restart-takes-accepted-epoch
  mistake: After a restart, a server takes its acceptedEpoch for its currentEpoch.
  file: protocol/storage/recovery.ts
  from: |-
    const currentEpoch = Math.max(unrenamed ?? files.currentEpoch ?? ofHistory, ofHistory);
  to: |-
    const currentEpoch = Math.max(files.acceptedEpoch ?? ofHistory, ofHistory);

- name: trunc-leaves-one-on-disk
  mistake: A TRUNC leaves one txn too many on the disk.
  file: protocol/storage/storage.ts
  from: |-
    this.#host.write('truncateLog', end);
  to: |-
    this.#host.write('truncateLog', (end + 1) as Zxid);

- name: log-sync-from-later-log
  mistake: A leader synchronizes a learner from a log that begins after the learner's last txn.
  file: protocol/storage/txn-log.ts
  from: |-
    first === undefined || firstOf(first) > zxid
  to: |-
    first === undefined
