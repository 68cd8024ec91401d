name: fuzz
description: 'Drawn by the fuzzer from the seed "1/0".'
release: ZOOKEEPER-335
healthy: {}
inspections: 1
generated: true
ensemble:
  servers:
    - zk1
    - zk2
    - zk3
    - zk4
    - zk5
    - { name: zk6, role: observer }
  tickTime: 200ms
  initLimit: 8
  globalOutstandingLimit: 4
  snapshotSizeFactor: -1
  maxNotificationInterval: 2s
  containerCheckInterval: 700ms
network:
  latency: { uniform: [1ms, 4ms] }
  offset: 0s
disks:
  fsync: { uniform: [10ms, 40ms] }
  halfWrittenFiles: true
processes:
  boot: { uniform: [50ms, 150ms] }
clients:
  alice:
    session: 3999ms
    reads: synced
    start: 644ms
    does:
      - { create: /a, data: '{client}-{n}' }
      - { create: /b, data: '{client}-{n}' }
      - { create: /c, data: '{client}-{n}' }
      - { every: { exponential: { mean: 81ms, min: 1ms } }, from: 908ms, until: 5784ms, times: 3, create: /a, data: '{client}-{n}' }
      - { every: 402ms, from: 950ms, until: 5784ms, times: 3, set: /b, data: '{client}-{n}' }
      - { every: { exponential: { mean: 394ms, min: 1ms } }, from: 1056ms, until: 5784ms, times: 3, get: /c }
  bob:
    session: 1280ms
    reads: synced
    start: 500ms
    does:
      - { create: /a, data: '{client}-{n}' }
      - { create: /b, data: '{client}-{n}' }
      - { create: /c, data: '{client}-{n}' }
      - { every: { exponential: { mean: 747ms, min: 1ms } }, from: 552ms, until: 5784ms, times: 7, set: /a, data: '{client}-{n}' }
      - { every: 167ms, from: 1102ms, until: 5784ms, times: 7, set: /a, data: '{client}-{n}', version: 0 }
      - { every: 32ms, from: 1243ms, until: 5784ms, times: 7, get: /b/z }
  idler:
    servers: [zk1, zk6]
    session: 8s
    does:
      - { at: 1s, create: /idler, data: '{client}-{n}', ephemeral: true }
      - { at: 9884ms, sync: / }
      - { at: 9884ms, create: /last, data: '{client}-{n}' }
  pusher:
    session: 4s
    does:
      - { every: 10ms, from: 1s, times: 140, create: /pushed-, data: '{client}-{n}', sequential: true }
timeline:
  - { at: 4550ms, disconnect: [idler, all] }
  - { at: 1098ms, disconnect: [pusher, all] }
  - { at: 3055ms, disconnect: [alice, all] }
  - { at: 3619ms, disconnect: [idler, all] }
  - { at: 9991ms, disconnect: [idler, all] }
  - { at: 4637ms, disconnect: [bob, all] }
  - { at: 3020ms, crash: leader, restartAfter: 8s }
  - { at: 6564ms, crash: any follower, restartAfter: 8s }
duration: 10384ms
settling: 39800ms
