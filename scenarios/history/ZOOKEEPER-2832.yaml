# yaml-language-server: $schema=../scenario.schema.json
name: zookeeper-2832
description: >
  A server keeps its old log when it gets a snapshot from the leader. (1) zk3 logs a write that no other
  server gets, and crashes. (2) zk2 leads and has a new snapshot. zk1 and zk2 stop. (3) zk2 starts from that
  snapshot, without txns in memory. zk3 starts too, with one write more and in an older epoch. A leader
  without txns in memory sends its whole tree. zk3 saves that tree and keeps its old log. (4) zk3 restarts
  and replays the old write on the leader's tree. It has a znode that no other server has. All releases keep
  the old log. Up to 3.4.14 a leader sends its tree to a server that is ahead of it; later releases tell it
  to truncate its log.
history:
  issue: ZOOKEEPER-2832
  title: A server replays its old log on the leader's snapshot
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
  - { when: { event: proposed, since: 2s }, isolate: zk3, until: { event: serving, on: zk1 } }
  - { when: { event: logFlushed, on: zk3, since: 2s }, crash: zk3 }
  - { when: { event: serving, on: zk1, since: 2s }, crash: [zk1, zk2] }
  - { when: { event: serving, on: zk1, since: 2s }, after: 100ms, restart: [zk2, zk3] }
  - { when: { event: logFlushed, on: zk3, since: 6s }, crash: zk3, restartAfter: 100ms }
duration: 8s
settling: 10s
