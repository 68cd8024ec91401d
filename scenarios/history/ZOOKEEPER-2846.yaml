# yaml-language-server: $schema=../scenario.schema.json
name: zookeeper-2846
description: >
  A leader synchronizes an observer from a log in which txns are missing. (1) The observer zk4 is down. The
  leader zk3 logs a write that no other server gets, and is cut off. zk1 and zk2 continue with zk2 as
  leader. (2) zk3 comes back. Its history does not fit, so it gets zk2's whole tree. It saves the tree and
  crashes before the leader is established. (3) zk3 now has the new tree as a snapshot and still has its old
  log, which contains the uncommitted write and lacks the writes in the snapshot. It continues to log, and
  becomes the leader. (4) zk4 returns. Its last txn is older than the snapshot. zk3 finds that txn in its
  log and sends everything after it: the uncommitted write, and then the newest ones. zk4 has one znode too
  many and one too few. Releases 3.5.0 and newer have this defect. Since all of them keep the old log
  (ZOOKEEPER-2832), it happens even without the crash.
history:
  issue: ZOOKEEPER-2846
  title: A leader sends a log with a gap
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
    servers: [zk2]
    start: 8s
    does:
      - { at: 8s, create: /missing }
      - { at: 10s, create: /new }
timeline:
  - { at: 2500ms, crash: zk4 }
  - { when: { event: proposed, since: 3s }, isolate: zk3, until: { event: committed, since: 8s } }
  - { when: { event: newLeaderAcked, on: zk3, since: 8s }, crash: zk3, restartAfter: 100ms }
  - { at: 11s, crash: zk2 }
  - { when: { event: established, on: zk3, since: 11s }, restart: zk4 }
duration: 14s
settling: 10s
