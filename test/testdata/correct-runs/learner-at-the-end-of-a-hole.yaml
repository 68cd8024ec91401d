name: learner-at-the-end-of-a-hole
description: >
  zk1 gets a snapshot and crashes before it has deleted its old log. Later it leads, and zk2 has exactly the txns of
  that snapshot. The last txn before them in the log of zk1 is far older, and zk2 must not go back to it.
generated: true
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 200ms
  syncLimit: 3
  preAllocSize: 0B
  constants: { committedLog: 5 }
processes:
  boot: { uniform: [50ms, 150ms] }
clients:
  alice:
    session: 400ms
    afterExpiry: stop
    start: 802ms
    does:
      - { at: 1541ms, create: '/{client}-{n}', data: '{client}-{n}' }
  walter:
    session: 1500ms
    does:
      - { every: 239ms, from: 428ms, times: 33, create: '/{client}-{n}', data: '{client}-{n}' }
timeline:
  - { at: 717ms, crash: followers }
  - { then: 0s, restart: [zk1, zk3] }
  - { when: { event: applied }, restart: [zk2, zk3] }
  - { then: 0s, disconnect: [[zk2, zk3], zk1], told: first }
  - { then: 0s, partition: [[zk2, zk3], zk1], until: next }
  - { when: { event: logFlushed, count: 3, since: previous }, crash: zk3, power: lost, lose: torn }
  - { when: { event: proposed, since: previous }, after: 20ms, restart: [zk1, zk3] }
  - { then: 0s, disconnect: [[zk1, zk3], zk2], told: first }
  - { then: 0s, partition: [[zk1, zk3], zk2], until: next }
  - { when: { event: syncDecision, since: previous }, crash: [zk1, zk2, zk3] }
  - { then: 0s, restart: [zk1, zk2, zk3] }
  - { when: { event: logFlushed, count: 3, since: previous }, restart: [zk1, zk3] }
  - { then: 0s, disconnect: [[zk1, zk3], zk2] }
  - { then: 0s, partition: [[zk1, zk3], zk2], until: next }
  - { when: { event: proposed, count: 3, since: previous }, after: 2ms, crash: [zk1, zk2, zk3], power: lost, lose: all }
  - { then: 0s, restart: [zk2, zk3] }
  - { when: { event: committed, since: previous }, restart: [zk1, zk2, zk3] }
  - { when: { event: newLeaderAcked, since: previous }, restart: [zk1, zk3] }
  - { then: 0s, disconnect: [[zk1, zk3], zk2], told: first }
  - { when: { event: applied, since: previous }, restart: [zk1, zk2] }
  - { then: 0s, partition: [[zk1, zk2], zk3] }
  - { when: { event: snapshotWritten, on: zk1, since: 4541ms }, crash: zk1, power: lost, lose: all, restartAfter: 0s }
duration: 9s
settling: 305200ms
