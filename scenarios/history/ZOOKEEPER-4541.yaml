# yaml-language-server: $schema=../scenario.schema.json
name: zookeeper-4541
description: >
  One of three servers keeps an ephemeral of a closed session. (1) The disk of zk1 is slow. While it flushes
  a write from Alice, Bob closes his session. zk2 and zk3 log that, so it is committed, and zk1 applies it.
  Bob's lock is deleted from its tree, but its log does not contain the closeSession yet. (2) zk3 crashes.
  When zk1's log thread returns from the flush, it tries to send an acknowledgement, finds no connection,
  and ends with an exception. Its queue is lost. (3) zk1 keeps its tree and votes with a zxid that its log
  does not contain, so the new leader zk2 has nothing to send. (4) zk1 restarts and replays its log, in
  which Bob never closed his session. His lock is back and is never deleted. Releases 3.7.0 to 3.8.7 and
  3.9.0 to 3.9.2 have this defect.
history:
  issue: ZOOKEEPER-4541
  title: An ephemeral without a session
  breaks: committed-logs-agree
  harm: wrongAnswer
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 500ms
processes:
  boot: 100ms
clients:
  alice:
    servers: [zk2]
    does:
      - { at: 3s, create: /first }
  bob:
    servers: [zk2]
    does:
      - { at: 2s, create: /lock, ephemeral: true }
      - { at: 3050ms, close: session }
  carol:
    servers: [zk2]
    start: 5s
    does:
      - { at: 5s, create: /new }
timeline:
  - { at: 2500ms, slowDisk: zk1, fsync: 300ms, for: 1s }
  - { when: { event: committed, count: 2, since: 3s }, after: 5ms, crash: zk3 }
  - { when: { event: logFlushed, on: zk1, since: 5s }, crash: zk1, restartAfter: 100ms }
duration: 7s
settling: 10s
