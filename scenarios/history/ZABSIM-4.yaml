# yaml-language-server: $schema=../scenario.schema.json
name: zabsim-4
description: >
  A server has a txn in its tree and not in its log. (1) The disk of zk1 is slow, and becomes full. While zk1
  flushes one write, zk2 and zk3 commit the next, and zk1 applies it, because a commit does not wait for the
  server's own log. (2) The flush fails. zk1 gives up its role but keeps its tree, and votes with a zxid that
  its log does not contain. (3) zk3 crashes, and zk2 leads. It sees nothing to send to zk1. (4) There is space
  again, and writes continue. When zk1 restarts, it replays a log without the second write, and that write
  stays missing. Releases 3.4.10 to 3.4.14 and 3.5.3 and newer have this defect. Earlier releases read the tree
  from disk again.
history:
  issue: ZABSIM-4
  title: A server keeps a txn in its tree that it could not log
  breaks: committed-logs-agree
  harm: wrongAnswer
  publishedAs: ZOOKEEPER-4882
  reproduced: { releases: [3.8.0] }
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 500ms
processes:
  boot: 100ms
clients:
  alice:
    servers: [zk2]
    does:
      - { at: 2s, create: /first }
      - { at: 2200ms, create: /missing }
  bob:
    servers: [zk2]
    start: 5s
    does:
      - { at: 5s, create: /new }
timeline:
  - { at: 1900ms, slowDisk: zk1, fsync: 500ms, until: { event: writeFailed, on: zk1 } }
  - { at: 2200ms, fullDisk: zk1, until: { event: writeFailed, on: zk1 } }
  - { when: { event: stoppedServing, on: zk1, since: 2s }, crash: zk3 }
  - { when: { event: logFlushed, on: zk1, since: 5s }, crash: zk1, restartAfter: 100ms }
duration: 7s
settling: 10s
