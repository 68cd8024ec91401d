name: kinds-of-synchronization
description: >
  How a server gets what it has missed, if the leader may send its log. zk1 misses 100 txns, and
  later 700, which is more than the leader keeps in memory. Then the leader logs a write that no other server gets, and
  comes back after another leader has committed writes. The expectations hold since 3.5. A leader of 3.4 sends DIFF,
  SNAP and TRUNC.
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 500ms
  snapshotSizeFactor: 1
  preAllocSize: 0B # otherwise the log is too large to be sent
release: 3.8.0
clients:
  alice:
    servers: [zk3]
    does:
      - { at: 2s, create: /app }
      - { at: 2s, create: /large, size: 200KiB }
      - { backToBack: 100, from: 3s, times: 100, set: /app }
      - { backToBack: 100, from: 7s, times: 700, set: /app }
      - { at: 14s, create: /lost }
  bob:
    servers: [zk1, zk2]
    start: 18s
    does:
      - { at: 18s, create: /next }
timeline:
  - { at: 3s, crash: zk1, restartAfter: 2s }
  - { at: 7s, crash: zk1, restartAfter: 5s }
  - { at: 14s, partition: [[zk3], [zk1, zk2]], for: 5s }
duration: 22s
expect:
  - { event: syncDecision, with: { learner: zk1, mode: DIFF }, from: 5s, until: 7s }
  - { event: syncDecision, with: { learner: zk1, mode: DIFF }, from: 12s, until: 14s }
  - { event: syncDecision, with: { learner: zk3, mode: SNAP }, from: 18s }
