# yaml-language-server: $schema=../scenario.schema.json
name: zookeeper-2845
description: >
  A server keeps its tree during an election, because reading a large database again takes long. (1) The
  leader zk3 is cut off when it proposes a write. Only zk3 logs the write. It steps down and keeps a tree
  without it. (2) zk1 and zk2 elect zk2 and continue. (3) zk3 comes back and reports the zxid of its tree.
  The new leader knows that zxid, so it does not tell zk3 to truncate its log, and the txns that zk3 has
  missed are logged after the uncommitted write. (4) zk3 restarts and replays its whole log. It has a znode
  that no other server has. Releases 3.4.10, 3.4.11 and 3.5.3 have this defect.
history:
  issue: ZOOKEEPER-2845
  title: A server keeps a tree that is behind its log
  breaks: committed-logs-agree
  harm: wrongAnswer
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 500ms
processes:
  boot: 100ms
clients:
  alice:
    servers: [zk3]
    does:
      - { at: 2s, create: /stray }
  bob:
    servers: [zk2]
    start: 6s
    does:
      - { at: 6s, create: /new }
timeline:
  - { when: { event: proposed, since: 2s }, isolate: zk3, until: { event: serving, on: zk2 } }
  - { when: { event: logFlushed, on: zk3, since: 6s }, crash: zk3, restartAfter: 100ms }
duration: 8s
