- name: 508-trunc-cuts-too-late
  mistake: TRUNC cuts the log file where its buffered reader stands, so txns after the zxid stay in it.
  issue: ZOOKEEPER-508
  fix: '0a7c3b057'
  file: protocol/storage/storage.ts
  from: |-
    const end = next?.zxid ?? zxid;
  to: |-
    const file = this.log.files.findLast(({ records }) => (records.at(0)?.zxid ?? Infinity) <= zxid);
    const buffered = file?.records.filter((txn) => txn.zxid > zxid).slice(0, 64);
    const end = buffered?.at(-1)?.zxid ?? next?.zxid ?? zxid;
  note: 64 records stand for the rest of a buffer of 8 KiB.

- name: 874-replay-skips-the-committed-log
  mistake: The txns that a server replays when it loads its tree do not get into its committed log.
  issue: ZOOKEEPER-874
  fix: 'b5116d920'
  file: protocol/storage/recovery.ts
  from: |-
    database.committedLog.add(txn);
  to: |-
    if (cause !== 'replay') database.committedLog.add(txn);

- name: 882-last-txn-of-the-snapshot-is-replayed
  mistake: Replay begins with the last txn that the snapshot already has.
  issue: ZOOKEEPER-882
  fix: '2a6f177a5'
  file: protocol/storage/history.ts
  from: |-
    file.records.filter((txn) => txn.zxid > from)
  to: |-
    file.records.filter((txn) => txn.zxid >= from)

- name: 1046-replayed-create-leaves-the-parent
  mistake: A replayed create that finds its znode does not correct cversion and pzxid of the parent.
  issue: ZOOKEEPER-1046
  fix: 'a4414196b'
  file: protocol/database/data-tree.ts
  from: |-
    if (!isLost || body.type === 'create') this.#raiseCversion(parent, body.parentCVersion, txn.zxid);
  to: |-
    if (existing === undefined) this.#raiseCversion(parent, body.parentCVersion, txn.zxid);

- name: 1046-replayed-create-counts-twice
  mistake: A replayed create that finds its znode adds one to the cversion of the parent, even if that has counted it.
  issue: ZOOKEEPER-1046
  fix: 'eb51de49f'
  file: protocol/database/data-tree.ts
  from: |-
    if (!isLost || body.type === 'create') this.#raiseCversion(parent, body.parentCVersion, txn.zxid);
  to: |-
    this.#raiseCversion(parent, existing === undefined ? body.parentCVersion : parent.cversion + 1, txn.zxid);

- name: 1090-zxid-is-raised-before-the-txn
  mistake: >-
    lastProcessedZxid is raised before the txn changes the tree, so a snapshot may have the zxid and lack the change.
  issue: ZOOKEEPER-1090
  fix: '6f07f77e1'
  file: protocol/database/data-tree.ts
  from: |-
    const result = this.#apply(txn, txn.body);
  to: |-
    if (txn.zxid > this.lastProcessedZxid) this.lastProcessedZxid = txn.zxid;
    const result = this.#apply(txn, txn.body);

- name: 2574-purge-deletes-a-needed-log
  mistake: Purging deletes every log file that begins before the oldest kept snapshot, even if it has later txns.
  issue: ZOOKEEPER-2574
  fix: '762f4af65'
  file: protocol/storage/txn-log.ts
  from: |-
    const first = this.#files.findLastIndex((file) => firstOf(file) <= zxid);
  to: |-
    const older = this.#files.filter((file) => firstOf(file) < zxid).length;
    const first = Math.min(older, this.#files.length - 1);
  note: The newest file stays, because the simulated disk cannot lose a file that is open.

- name: 3006-sync-from-the-log-needs-a-snapshot
  mistake: A leader without a snapshot fails when it decides whether to send txns from its log.
  issue: ZOOKEEPER-3006
  fix: 'fbd21329d'
  file: protocol/storage/storage.ts
  from: |-
    (newest === undefined ? 0 : sizeOfSnapshot(newest))
  to: |-
    sizeOfSnapshot(defined(newest, 'a snapshot'))
  equivalent: >-
    A leader writes a snapshot before it chooses its epoch, and synchronizes learners only afterwards. While it leads,
    only purging removes snapshots from its list, and that keeps the newest. The releases whose leaders write none never
    send txns from their log.

- name: 3144-sessions-change-after-the-zxid
  mistake: The table of sessions changes after lastProcessedZxid, so a snapshot may have the zxid and lack the change.
  issue: ZOOKEEPER-3144
  fix: 'b58791016'
  file: protocol/database/zk-database.ts
  from: |-
    if (body.type === 'createSession') this.#sessionsWithTimeouts.set(txn.sessionId, body.timeOut);
    else if (body.type === 'closeSession') this.#sessionsWithTimeouts.delete(txn.sessionId);
    const result = this.#tree.applyTxn(txn);
  to: |-
    const result = this.#tree.applyTxn(txn);
    if (body.type === 'createSession') this.#sessionsWithTimeouts.set(txn.sessionId, body.timeOut);
    else if (body.type === 'closeSession') this.#sessionsWithTimeouts.delete(txn.sessionId);

- name: 3644-trusted-log-is-not-replayed
  mistake: With snapshot.trust.empty, a server without a snapshot starts with an empty tree, and ignores its log.
  issue: ZOOKEEPER-3644
  fix: 'a5d67c8ff'
  file: protocol/storage/history.ts
  from: |-
    const files = filesFrom(logs, nextZxid(from));
  to: |-
    const files = snapshot === undefined && trustEmptySnapshot ? [] : filesFrom(logs, nextZxid(from));
