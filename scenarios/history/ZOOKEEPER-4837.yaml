# yaml-language-server: $schema=../scenario.schema.json
name: zookeeper-4837
description: >
  A server truncates its log but keeps a newer snapshot. (1) The leader zk3 logs a write that no other
  server gets, and the whole ensemble stops. (2) At the start zk3 has the longest log and is elected. Like
  every new leader, it takes a snapshot before it has followers. The snapshot contains the uncommitted
  write. (3) zk3 crashes before the other servers get that write. (4) zk2 leads, and tells zk3 to truncate
  its log when it is back. zk3 does so, but then loads its newest snapshot, and gives that tree the zxid
  from the leader. It has a znode that no other server has. If the znode is an ephemeral, it is never
  deleted. All releases from 3.0.0 on truncate only the log. From 3.4.6 to 3.4.14 leaders do not take
  that snapshot, so the write must get into a snapshot in another way.
history:
  issue: ZOOKEEPER-4837
  title: A snapshot survives the truncation of its txns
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
timeline:
  - { when: { event: proposed, since: 2s }, isolate: zk3, for: 100ms }
  - { when: { event: logFlushed, on: zk3, since: 2s }, crash: all, restartAfter: 100ms }
  - { when: { event: snapshotWritten, on: zk3, since: 2s }, crash: zk3 }
  - { when: { event: serving, on: zk1, since: 2s }, restart: zk3 }
duration: 9s
settling: 10s
