# yaml-language-server: $schema=../scenario.schema.json
name: zabsim-13
description: >
  A server restarts, and getChildren no longer returns a znode that exists. (1) zk1 writes a snapshot. Its CPU
  is busy, so this takes a while. (2) Meanwhile alice deletes /parent and creates it again with a child. The
  snapshot contains both znodes, but has the zxid from before. (3) zk1 crashes, loads the snapshot and replays
  the txns after it: it deletes /parent, but not the child, and creates /parent without children. (4) The create
  of the child finds that it exists, and does not add it to /parent. Its clients can read /parent/child, but do
  not see it among the children. Releases 3.8.5 to 3.8.7, and 3.9.4 and newer have this defect, since ZOOKEEPER-4846
  was repaired.
history:
  issue: ZABSIM-13
  title: A parent loses a child when a server restarts
  breaks: committed-logs-agree
  harm: wrongAnswer
  reproduced: { releases: [3.9.4] }
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 500ms
  snapCount: 2
processes:
  boot: 100ms
clients:
  alice:
    servers: [zk2]
    does:
      - { at: 2s, create: /a } # a snapshot has this part of the tree before /parent
      - { backToBack: 100, from: 2s, times: 300, create: /a/node-, sequential: true }
      - { at: 2s, create: /parent }
      - { at: 6s, set: /a }
      - { at: 6s, set: /a }
      - { at: 6700ms, multi: [{ delete: /parent }, { create: /parent }, { create: /parent/child }] }
timeline:
  - { at: 5900ms, slowCpu: zk1, stage: 300ms, until: next }
  - { when: { event: snapshotWritten, on: zk1, since: 6s }, crash: zk1, restartAfter: 100ms }
duration: 10s
settling: 10s
