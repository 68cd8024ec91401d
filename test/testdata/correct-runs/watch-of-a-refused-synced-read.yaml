name: watch-of-a-refused-synced-read
description: >
  A read-only server refuses the sync of a synced read, so the read fails. The server has set its watch all the same, and
  the watch triggers later.
generated: true
ensemble:
  servers: [zk1, zk2]
  tickTime: 1s
  localSessionsEnabled: true
  readOnlyModeEnabled: true
  constants: { committedLog: 12, snapshotNodes: 2 }
clients:
  carol:
    session: 6s
    reads: synced
    canBeReadOnly: true
    afterExpiry: stop
    start: 8s
    does:
      - { every: 4757ms, from: 10s, until: 19582ms, times: 3, create: /y, data: '{client}-{n}' }
      - { at: 10s, exists: /y, watch: true }
timeline:
  - { at: 1s, partition: [leader, rest], oneWay: true, for: 15s }
duration: 20s
settling: 330s
