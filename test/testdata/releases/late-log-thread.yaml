name: late-log-thread
description: >
  ZOOKEEPER-4712 with a log thread that wakes late, instead of a slow disk. It logs /stray after its role has ended.
  On real servers, committed-logs-agree is broken on 3.8.6 and 3.9.2, and kept on 3.9.3.
release: 3.8.6
ensemble: { servers: [zk1, zk2, zk3], tickTime: 500ms }
processes: { boot: 100ms }
clients:
  alice:
    servers: [zk3]
    does:
      - { at: 2s, create: /first }
      - { at: 3s, create: /stray }
  bob:
    servers: [zk2]
    start: 7s
    does:
      - { at: 7s, create: /new }
timeline:
  - { at: 2900ms, slowCpu: zk1, stage: 600ms, for: 200ms }
  - { at: 2900ms, partition: [[zk2], [zk3]] }
  - { when: { event: proposed, since: 3s }, after: 10ms, crash: zk3 }
  - { at: 8s, crash: zk1, restartAfter: 100ms }
duration: 10s
settling: 10s
expect:
  - { promise: committed-logs-agree, is: broken }
