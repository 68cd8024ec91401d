name: damage-that-shows-at-the-start
description: >
  Bits flip in an old log file of zk5 and in the snapshot that it has from its leader, so that it could not start. But
  an older snapshot in the page cache survives the power loss. The server falls back on it (FileSnap.deserialize),
  does not open the damaged log file, and starts without txns that it had flushed.
generated: true
ensemble:
  servers: [zk1, zk2, zk3, zk4, zk5]
  tickTime: 200ms
  snapCount: 4
  constants: { snapshotNodes: 2 }
processes:
  boot: { uniform: [50ms, 150ms] }
clients:
  alice:
    session: 4s
    afterExpiry: stop
    start: 1100ms
    does:
      - { create: /a, data: '{client}-{n}' }
  bob:
    session: 4s
    afterExpiry: stop
    start: 475ms
    does:
      - { at: 500ms, create: /a, data: '{client}-{n}' }
      - { every: { exponential: { mean: 253ms, min: 1ms } }, from: 500ms, until: 3900ms, times: 3, delete: /y }
  carol:
    session: 2s
    afterExpiry: stop
    start: 1s
    does:
      - { create: /a, data: '{client}-{n}' }
  dave:
    servers: [zk4, zk2]
    session: 4s
    afterExpiry: stop
    does:
      - { create: /a, data: '{client}-{n}' }
  quentin:
    session: 4s
    does:
      - { every: 900ms, from: 500ms, until: 3900ms, times: 3, create: /zookeeper/quota/c/zookeeper_stats, data: '' }
      - { every: 900ms, from: 500ms, until: 3900ms, times: 3, create: /c/q-, data: '{client}-{n}', sequential: true }
      - { every: 900ms, from: 500ms, until: 3900ms, times: 3, set: /c, size: 6B }
timeline:
  - { at: 2500ms, flipBit: zk5 }
  - { when: { event: delivered, with: { packet: ACK }, count: 4, since: previous }, disconnect: [followers, leader], told: first }
  - { then: 0s, partition: [leader, rest], until: { event: serving } }
  - { when: { event: delivered, with: { packet: ACKEPOCH }, on: leader, since: 3s }, flipBit: zk5, in: snapshot }
  - { at: 1s, partition: [leader, rest], until: { event: established } }
  - { when: { event: snapshotInstalled }, after: 1ms, disconnect: [followers, leader], told: first }
  - { then: 0s, partition: [leader, rest], until: { event: serving } }
  - { when: { event: syncDecision, on: leader, since: previous }, crash: minority with leader, power: lost, restartAfter: 200ms }
duration: 4s
settling: 306s
