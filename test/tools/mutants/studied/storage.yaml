- name: loaded-ttl-znodes-never-expire
  mistake: >-
    A tree that is loaded from a snapshot lists its containers for the cleanup, but not its znodes with a
    TTL.
  file: protocol/database/data-tree.ts
  from: |-
    tree.lastProcessedZxid = snapshot.zxid;
  to: |-
    for (const { path, stat } of snapshot.nodes)
      if (stat.ephemeralOwner.startsWith('0xff')) tree.#containers.delete(path);
    tree.lastProcessedZxid = snapshot.zxid;

- name: trunc-cuts-only-newest-file
  mistake: >-
    A TRUNC only changes the newest log file, so txns after its zxid stay if the log has rolled since.
  file: protocol/storage/storage.ts
  from: |-
    const end = next?.zxid ?? zxid;
  to: |-
    const closedUpTo = this.log.files.at(-2)?.records.at(-1)?.zxid ?? NO_TXNS;
    const end = next?.zxid ?? (closedUpTo > zxid ? closedUpTo : zxid);

- name: torn-older-log-prevents-start
  mistake: >-
    An incomplete last record is tolerated only in the newest log file, so the second start after a power
    loss fails.
  file: protocol/storage/history.ts
  from: |-
    if (files.some(hasBadRecord)) return
  to: |-
    if (files.some(hasBadRecord) || files.slice(0, -1).some(({ isTorn }) => isTorn === true))
      return
