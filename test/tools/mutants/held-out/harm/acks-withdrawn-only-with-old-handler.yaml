description: >
  zk1 acknowledges a write, reconnects, and is truncated. Its old ACK and that of zk2 commit the write. zk2 and the
  leader die, and the other three servers do not have it.
ensemble: { servers: 5, tickTime: 1s }
processes: { boot: 100ms }
clients:
  alice: { servers: [zk5], does: [{ at: 2s, create: /app }, { at: 3s, create: /write }] }
timeline:
  - { at: 2900ms, partition: [[zk5], [zk4]] }
  - { at: 2900ms, hold: [zk5, zk2], oneWay: true, until: 6s }
  - { at: 2900ms, partition: [[zk5], [zk3]] }
  - { at: 3100ms, disconnect: [zk1, zk5] }
  - { when: { event: truncated, on: zk1, since: 3s }, crash: zk1, restartAfter: 5s }
  - { at: 6200ms, crash: [zk2, zk5], forGood: true }
duration: 15s
settling: 30s
expect: [{ promise: nothing-committed-lost, is: kept }]
