# yaml-language-server: $schema=../scenario.schema.json
name: zookeeper-4712
description: >
  A learner that loses its leader does not stop its log thread. (1) The disk of zk1 is slow. Of two writes
  from zk3, the first is being flushed and the second is queued. Only zk1 and zk3 have the second one. zk3
  crashes. (2) zk1 looks for a leader without waiting for its log thread, and votes with the first write,
  which zk2 has too. (3) zk2 leads and finds nothing to send or to truncate. Meanwhile the log thread of zk1
  logs the second write. (4) zk1 restarts and replays that write. It has a znode that no other server has.
  In 3.4.12 and 3.5.4 and later releases, the tree is updated from the log before the thread is stopped,
  with the same result. In 3.5.10 and 3.6.3 to 3.8.7 and 3.9.2 the thread is not stopped at all.
  Since 3.7.0, the thread dies at its first ACK without a connection. So the scenario then repeats the race
  with a thread that wakes late, and has nothing to acknowledge before that write.
history:
  issue: ZOOKEEPER-4712
  title: A log thread continues after its role has ended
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
      - { at: 3s, create: /first }
      - { at: 3050ms, create: /stray }
  bob:
    servers: [zk2]
    start: 7s
    does:
      - { at: 7s, create: /new }
      - { at: 11s, create: /late }
  carol:
    servers: [zk3]
    start: 15s
    does:
      - { at: 15s, create: /last }
timeline:
  - { at: 2s, slowDisk: zk1, fsync: 300ms, for: 2s }
  - { when: { event: committed, since: 3s }, partition: [[zk2], [zk3]], for: 4s }
  - { when: { event: proposed, count: 2, since: 3s }, after: 10ms, crash: zk3 }
  - { when: { event: logFlushed, on: zk1, since: 7s }, crash: zk1, restartAfter: 100ms }
  - { at: 8s, restart: zk3 }
  - { at: 10900ms, partition: [[zk2], [zk3]] }
  - when: { event: delivered, on: zk1, with: { packet: PROPOSAL }, since: 11s }
    slowCpu: zk1
    stage: 600ms
    for: 5ms
  - { then: 10ms, crash: zk2 }
  - { at: 16s, crash: zk1, restartAfter: 100ms }
duration: 17s
settling: 10s
