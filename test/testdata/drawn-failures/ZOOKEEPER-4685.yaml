name: fuzz
description: 'Drawn by the fuzzer from the seed "1/12".'
release: ZOOKEEPER-4685
inspections: 1
generated: true
ensemble:
  servers:
    - zk1
    - zk2
    - zk3
    - { name: zk4, role: observer }
  tickTime: 200ms
  initLimit: 22
  snapshotSizeFactor: -1
  preAllocSize: 0B
  maxBatchSize: 1
  maxNotificationInterval: 2s
network:
  latency: { logNormal: { median: 40ms, sigma: 0.3 } }
  bandwidth: 19MiB/s
disks:
  fsync: { logNormal: { median: 1500us, sigma: 0.5 } }
  throughput: 20MiB/s
  halfWrittenFiles: true
processes:
  boot: { uniform: [50ms, 150ms] }
  stage: { uniform: [0s, 20us] }
clients:
  alice:
    servers: [zk1]
    session: 4001ms
    reads: synced
    afterExpiry: stop
    start: 4052ms
    does:
      - { create: /a, data: '{client}-{n}' }
      - { create: /b, data: '{client}-{n}' }
      - { create: /c, data: '{client}-{n}' }
      - { backToBack: 7, from: 3796ms, until: 5722ms, times: 5, create: /a/x, data: '{client}-{n}' }
      - { backToBack: 1, from: 3836ms, until: 5722ms, times: 5, get: /a/y, watch: true }
      - { every: 1001ms, from: 3301ms, until: 5722ms, times: 5, set: /c, data: '{client}-{n}' }
      - { every: 50ms, from: 3232ms, until: 5722ms, times: 5, delete: /a }
      - { every: { exponential: { mean: 874ms, min: 1ms } }, from: 3934ms, until: 5722ms, times: 5, exists: /c, watch: true }
  walter:
    session: 800ms
    does:
      - { every: 492ms, from: 466ms, times: 18, create: '/{client}-{n}', data: '{client}-{n}' }
  wendy:
    session: 800ms
    does:
      - { every: 255ms, from: 329ms, times: 34, create: '/{client}-{n}', data: '{client}-{n}', ephemeral: true }
timeline:
  - { at: 1458ms, crash: [zk1, zk2, zk3, zk4], power: lost, lose: all }
  - { then: 0s, restart: [zk1, zk3] }
  - { when: { event: delivered, with: { packet: UPTODATE }, since: previous }, after: 2ms, crash: [zk1, zk2, zk3, zk4], power: lost, lose: all }
  - { then: 0s, restart: [zk2, zk3, zk4] }
  - { when: { event: serving, on: zk4, since: previous }, after: 20ms, restart: [zk1, zk2, zk3, zk4] }
  - { when: { event: newLeaderAcked, since: previous }, after: 5ms, crash: [zk1, zk2, zk3, zk4] }
  - { then: 0s, restart: [zk2, zk3, zk4] }
  - { when: { event: delivered, with: { packet: UPTODATE }, since: previous }, after: 2ms, crash: [zk2, zk4], power: lost, lose: all }
  - { then: 0s, restart: [zk1, zk3] }
  - { when: { event: epochWritten, with: { file: currentEpoch }, on: zk1, since: previous }, crash: [zk1, zk2, zk3, zk4] }
  - { then: 0s, restart: [zk1, zk2] }
  - { when: { event: delivered, with: { packet: UPTODATE }, since: previous }, crash: [zk1, zk2, zk3, zk4] }
  - { then: 0s, restart: [zk1, zk2] }
  - { when: { event: proposed, since: previous }, crash: followers, power: lost, lose: all }
  - { then: 40ms, crash: [zk1, zk2, zk3, zk4], power: lost, lose: all }
  - { then: 0s, restart: [zk1, zk3, zk4] }
  - { when: { event: delivered, with: { packet: ACK }, count: 2, since: previous }, crash: [zk1, zk2, zk3, zk4] }
  - { then: 0s, restart: [zk1, zk2, zk4] }
  - { when: { event: epochFixed, since: previous }, after: 1ms, crash: zk1, power: lost, lose: torn }
  - { then: 0s, restart: [zk2, zk3, zk4] }
  - { when: { event: proposed, count: 3, since: previous }, crash: followers }
  - { then: 224ms, crash: [zk3, zk4] }
  - { then: 0s, restart: [zk1, zk2] }
  - { when: { event: committed, count: 2, since: previous }, after: 5ms, restart: [zk1, zk2, zk3, zk4] }
  - { when: { event: epochWritten, with: { file: currentEpoch }, on: zk3, since: previous }, after: 2ms, crash: [zk1, zk2, zk3, zk4] }
  - { then: 0s, restart: [zk1, zk3] }
  - { when: { event: applied, count: 2, since: previous }, crash: [zk1, zk2, zk3, zk4] }
  - { then: 0s, restart: [zk1, zk2, zk3, zk4] }
duration: 8583ms
settling: 45400ms
