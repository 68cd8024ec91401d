name: attempt-outlasts-the-limit-by-rounding
description: >
  The first attempt of a learner is refused within a millisecond, so the second gets the whole limit, and times out. The
  learner's clock runs fast.
steps: judged
inspections: 1
generated: true
ensemble:
  servers:
    - { name: zk1, group: 1, weight: 2 }
    - { name: zk2, group: 1, weight: 3 }
    - { name: zk3, group: 1, weight: 3 }
    - { name: zk4, group: 1, weight: 3 }
  tickTime: 200ms
  initLimit: 104
  syncLimit: 19
  maxTimeToWaitForEpoch: 10400ms
  snapCount: 10
  snapshotSizeFactor: 0.9
  txnLogSizeLimit: 500B
  maxBatchSize: 10
network:
  latency: { logNormal: { median: 300us, sigma: 0.4 } }
  loss: 0.2%
disks:
  fsync: { logNormal: { median: 1500us, sigma: 0.5 } }
  halfWrittenFiles: true
clocks:
  zk1: { offset: 56s, drift: -344ppm }
  zk2: { offset: 12s, drift: 363ppm }
  zk3: { offset: -1s, drift: -124ppm }
processes:
  boot: { uniform: [50ms, 150ms] }
  stage: { uniform: [0s, 50us] }
clients:
  alice:
    servers: [zk2]
    session: 1199ms
    afterExpiry: stop
    start: 1277ms
    does:
      - { create: /a, data: '{client}-{n}' }
      - { create: /b, data: '{client}-{n}' }
      - { create: /c, data: '{client}-{n}' }
      - { every: 112ms, from: 784ms, times: 13, set: /c, data: '{client}-{n}' }
      - { every: 93ms, from: 1777ms, times: 13, set: /c, data: '{client}-{n}', version: 1 }
      - { every: { exponential: { mean: 94ms, min: 1ms } }, from: 1730ms, times: 13, get: /a/x }
timeline:
  - { every: { exponential: { mean: 252ms, min: 200ms } }, from: 1379ms, times: 6, hold: [any follower, all], oneWay: true, for: 3s }
  - { at: 2501ms, hold: [any client, all], for: 1199ms }
  - { when: { event: proposed, since: previous }, hold: [any follower, zk4] }
  - { at: 4290ms, crash: minority with leader, power: lost, lose: torn, restartAfter: 100ms }
  - { when: { event: newLeaderSent, since: 4960ms }, after: 200ms, crash: majority, power: lost, lose: torn, restartAfter: 10ms }
  - { when: { event: delivered, with: { packet: FOLLOWERINFO }, on: zk4, count: 9, since: previous }, crash: all, power: lost, lose: torn, restartAfter: 100ms }
  - { when: { event: delivered, with: { packet: UPTODATE }, count: 3, since: 2985ms }, crash: majority, power: lost, lose: torn, restartAfter: 200ms }
  - { at: 3220ms, crash: followers, power: lost, afterWrites: 2, restartAfter: 0s }
  - { when: { event: delivered, with: { packet: UPTODATE }, on: zk4, count: 2, since: 623ms }, after: 1ms, crash: majority, power: lost, lose: all, restartAfter: 0s }
  - { at: 5512ms, crash: zk1, power: lost, lose: all, forGood: true }
  - { then: 0s, crash: all, power: lost, restartAfter: 10ms }
  - { when: { event: established, on: zk4, since: 2985ms }, crash: majority, power: lost, lose: torn, restartAfter: 0s }
  - { every: { exponential: { mean: 390ms, min: 200ms } }, from: 834ms, times: 6, hold: [zk4, all], for: 1200ms }
  - { then: 0s, crash: zk1, power: lost, lose: all, forGood: true }
  - { then: 0s, crash: majority, power: lost, lose: all, restartAfter: 10ms }
  - { at: 1279ms, crash: majority, power: lost, lose: all, restartAfter: 200ms }
  - { at: 1457ms, crash: all, power: lost, lose: all, restartAfter: 100ms }
  - { then: 0s, hold: [zk4, all], for: 365ms }
  - { when: { event: elected, count: 5, since: previous }, after: 20ms, crash: zk4, power: lost, lose: all, forGood: true }
  - { when: { event: snapshotTaken, on: zk4, count: 3, since: previous }, crash: leader, power: lost, lose: all, afterWrites: 1, restartAfter: 200ms }
duration: 6365ms
settling: 199800ms
