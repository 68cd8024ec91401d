# yaml-language-server: $schema=../scenario.schema.json
name: zabsim-30
description: >
  A server acknowledges txns without an fsync. (1) The disk of zk1 is full when it begins a log file, so it cannot write
  the header. FileTxnLog.append has already set logStream, but adds the file to streamsToFlush only after the header.
  (2) zk1 joins its leader again, and continues in that file, which FileTxnLog.commit never syncs. (3) zk2 crashes. All
  writes now need zk1, which acknowledges them. (4) zk1 loses power, and zk3 crashes. zk1 and zk2 elect a leader without
  the writes. Releases 3.4.9 to 3.4.14 and 3.5.3 and newer have this defect. Earlier ones exit after a failed write.
history:
  issue: ZABSIM-30
  title: A log file whose first write has failed is never synced
  breaks: nothing-committed-lost
  harm: dataLost
  reproduced: { releases: [3.9.4] }
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 500ms
processes:
  boot: 100ms
clients:
  alice:
    servers: [zk3]
    start: 2s
    does:
      - { at: 4s, create: /paid }
timeline:
  - { at: 1500ms, fullDisk: zk1, until: { event: writeFailed, on: zk1 } }
  - { at: 3500ms, crash: zk2 }
  - { at: 5s, crash: [zk1, zk3], power: lost, lose: all }
  - { at: 5s, restart: [zk1, zk2] }
duration: 8s
