- name: unneeded-damaged-log-prevents-start
  mistake: A server does not start if an old log file is damaged, although its snapshot has all txns of that file.
  file: protocol/storage/history.ts
  from: |-
    if (files.some(hasBadRecord)) return { refusal: 'CRC check failed in the log' };
  to: |-
    if (logs.some(hasBadRecord)) return { refusal: 'CRC check failed in the log' };

- name: replay-stops-at-unused-epoch
  mistake: A restart takes an epoch without txns for a hole in the log, and drops all later txns.
  file: protocol/storage/history.ts
  from: |-
    if (isEpochStart(zxid) && next === nextZxid(zxid)) return false;
  to: |-
    if (epochOf(next) > epochOf(zxid) + 1) return true;
    if (isEpochStart(zxid) && next === nextZxid(zxid)) return false;

- name: purge-keeps-one-snapshot
  mistake: A purge deletes everything before the newest snapshot that is safely on disk, whatever snapRetainCount says.
  file: protocol/storage/storage.ts
  from: |-
    const oldest = safe.zxid < kept.zxid ? safe.zxid : kept.zxid;
  to: |-
    const oldest = safe.zxid;
