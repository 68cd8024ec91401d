name: fuzz
description: 'Drawn by the fuzzer from the seed "20/3".'
release: 3.4.13
inspections: 1
generated: true
ensemble:
  servers:
    - { name: zk1, id: 5 }
    - { name: zk2, id: 100 }
    - { name: zk3, id: 128 }
  enforceQuota: true
disks:
  halfWrittenFiles: true
processes:
  boot: { uniform: [50ms, 150ms] }
clients:
  alice:
    servers: [zk2, zk1]
    session: 3999ms
    afterExpiry: stop
    start: 231ms
    does:
      - { create: /a, data: '{client}-{n}' }
      - { create: /b, data: '{client}-{n}' }
      - { create: /c, data: '{client}-{n}' }
      - { backToBack: 8, from: 2071ms, times: 6, create: /a, data: '{client}-{n}' }
      - { every: 347ms, from: 675ms, times: 6, create: /a/lock-, data: '{client}-{n}', ephemeral: true, sequential: true }
      - { every: 67ms, from: 861ms, times: 6, children: /a, watch: true }
  quentin:
    session: 40s
    does:
      - { every: 900ms, from: 600ms, times: 12, create: /b, data: '{client}-{n}' }
      - { every: 900ms, from: 600ms, times: 12, create: /zookeeper/quota/b, data: '' }
      - { every: 900ms, from: 600ms, times: 12, create: /zookeeper/quota/b/zookeeper_limits, data: 'count=-1,bytes=-1=;byteHardLimit=98;countHardLimit=5' }
      - { every: 900ms, from: 600ms, times: 12, create: /zookeeper/quota/b/zookeeper_stats, data: '' }
      - { every: 900ms, from: 600ms, times: 12, get: /zookeeper/quota/b/zookeeper_stats }
      - { every: 900ms, from: 600ms, times: 12, create: /b/q-, data: '{client}-{n}', sequential: true }
      - { every: 900ms, from: 600ms, times: 12, set: /b, size: 37B }
  loyalist:
    servers: [zk3]
    session: 40s
    start: 500ms
    does:
      - { at: 600ms, create: /ballast, size: 40000B }
      - { every: 15ms, from: 1200ms, times: 40, create: '/{client}-{n}', data: '{client}-{n}' }
  newcomer:
    servers: [zk1, zk2]
    session: 40s
    start: 6093ms
    does:
      - { every: 311ms, times: 29, create: '/{client}-{n}', data: '{client}-{n}' }
timeline:
  - { when: { event: snapshotStarted, on: zk3, since: 1500ms }, slowCpu: zk3, stage: { uniform: [0s, 3017ms] }, until: { event: stoppedServing, on: zk3 } }
  - { at: 1500ms, disconnect: [[zk1, zk2], zk3], told: first }
  - { then: 0s, partition: [[zk1, zk2], zk3], for: 3017ms }
  - { when: { event: serving, on: zk3, since: 4517ms }, after: 567ms, crash: leader, restartAfter: 368ms }
  - { at: 5548ms, slowDisk: zk3, fsync: 110ms, for: 221ms }
  - { then: 220ms, crash: last struck, power: lost, restartAfter: 100ms }
duration: 9007ms
settling: 210600ms
