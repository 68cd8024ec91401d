# yaml-language-server: $schema=../scenario.schema.json
name: zookeeper-2418
description: >
  A leader sends a log that ends before its tree, and calls that the whole history. (1) The observer zk4 is down. The
  leader zk3 logs a write that no other server gets, and is cut off. zk2 leads, and bob creates /missing. (2) zk3 comes
  back and gets zk2's whole tree, but keeps its old log. (3) zk3 becomes the leader before it has logged another txn.
  (4) zk4 returns. zk3 finds its last txn in the old log, and sends the rest of that log. It does not notice that the log
  ends before its tree, so zk4 has one znode too many and one too few. Releases 3.5.0 to 3.5.10 have this defect. Later
  ones send a snapshot here, but still cross a gap inside of the log (ZOOKEEPER-2846).
history:
  issue: ZOOKEEPER-2418
  title: A leader sends a log that ends before its tree
  breaks: committed-logs-agree
  harm: wrongAnswer
ensemble:
  servers: [zk1, zk2, zk3, { name: zk4, role: observer }]
  tickTime: 500ms
  preAllocSize: 0B # otherwise the log is too large to be sent
processes:
  boot: 100ms
clients:
  alice:
    servers: [zk3]
    does:
      - { at: 2s, create: /app, size: 10KiB }
      - { at: 3s, create: /stray }
  bob:
    servers: [zk2, zk1]
    session: 10s
    start: 8s
    does:
      - { at: 8s, create: /missing }
timeline:
  - { at: 2500ms, crash: zk4 }
  - { when: { event: proposed, since: 3s }, isolate: zk3, until: { event: committed, since: 8s } }
  - { when: { event: newLeaderAcked, on: zk3, since: 8s }, crash: zk3, restartAfter: 100ms }
  - { at: 11s, crash: zk2 }
  - { when: { event: established, on: zk3, since: 11s }, restart: zk4 }
duration: 14s
settling: 10s
