name: fuzz
description: 'Drawn by the fuzzer from the seed "1/10".'
release: ZOOKEEPER-4394
inspections: 1
generated: true
ensemble:
  servers: [zk1, zk2, zk3, zk4, zk5]
  tickTime: 1s
  initLimit: 21
  syncLimit: 4
  snapCount: 1000
  snapshotSizeFactor: 0.9
  maxBatchSize: 1
  superDigest: 'super:D/InIHSb7yEEbrWz8b9l71RjZJU='
  extendedTypesEnabled: true
  enforceQuota: true
  containerCheckInterval: 250ms
network:
  latency: { exponential: { mean: 1ms, min: 200us } }
  loss: 0.2%
disks:
  fsync: { uniform: [20ms, 150ms] }
  halfWrittenFiles: true
data: { size: 26820B, znodes: 2682 }
clocks:
  zk1: { offset: 10s, drift: -498ppm }
  zk2: { offset: 0s, drift: -17ppm }
  zk5: { offset: 35s, drift: 321ppm }
processes:
  boot: { uniform: [50ms, 150ms] }
  stage: { uniform: [0s, 20us] }
clients:
  alice:
    session: 6s
    afterExpiry: stop
    start: 1026ms
    does:
      - { create: /a, data: '{client}-{n}' }
      - { create: /b, data: '{client}-{n}' }
      - { create: /c, data: '{client}-{n}' }
      - { every: { exponential: { mean: 67ms, min: 1ms } }, from: 919ms, times: 4, getEphemerals: / }
      - { every: { exponential: { mean: 325ms, min: 1ms } }, from: 1094ms, times: 4, create: /a/lock-, data: '{client}-{n}', ephemeral: true, sequential: true }
      - { backToBack: 6, from: 1577ms, times: 4, removeWatches: /c, type: recursive }
  quentin:
    session: 20s
    does:
      - { every: 900ms, from: 600ms, times: 12, create: /b, data: '{client}-{n}' }
      - { every: 900ms, from: 600ms, times: 12, create: /zookeeper/quota/b, data: '' }
      - { every: 900ms, from: 600ms, times: 12, create: /zookeeper/quota/b/zookeeper_limits, data: 'count=-1,bytes=-1=;byteHardLimit=295;countHardLimit=3' }
      - { every: 900ms, from: 600ms, times: 12, create: /zookeeper/quota/b/zookeeper_stats, data: '' }
      - { every: 900ms, from: 600ms, times: 12, get: /zookeeper/quota/b/zookeeper_stats }
      - { every: 900ms, from: 600ms, times: 12, create: /b/q, data: '{client}-{n}' }
      - { every: 900ms, from: 600ms, times: 12, set: /b/q, size: 44B }
      - { every: 900ms, from: 600ms, times: 12, delete: /b/q }
      - { every: 900ms, from: 600ms, times: 12, create: /b/q-, data: '{client}-{n}', sequential: true }
      - { every: 900ms, from: 600ms, times: 12, set: /b, size: 40B }
  xavier:
    session: 20s
    does:
      - { everySession: true, create: /e, data: '{client}-{n}' }
      - { everySession: true, create: /e/a, data: '{client}-{n}' }
      - { everySession: true, create: /zookeeper/quota/e, data: '{client}-{n}' }
      - { everySession: true, create: /zookeeper/quota/e/zookeeper_limits, data: 'count=-1,bytes=-1=;countHardLimit=1' }
      - { everySession: true, create: /zookeeper/quota/e/zookeeper_stats, data: 'count=0,bytes=0' }
  host1:
    session: 20s
    afterExpiry: stop
    start: 800ms
    does:
      - { at: 1201ms, set: /, data: '{client}-{n}' }
      - { at: 1201ms, set: /, data: '{client}-{n}' }
  guest1:
    session: 20s
    afterExpiry: stop
    start: 800ms
    does:
      - { at: 1201ms, multiRead: [{ get: /e }, { children: /e/b }] }
      - { at: 1201ms, children: /e/b, watch: true }
      - { at: 1201ms, whoAmI: true }
      - { at: 1201ms, setAcl: /e/b, acl: ['auth::cdw', world:anyone:a] }
      - { at: 1201ms, getEphemerals: /e/b }
  host2:
    session: 20s
    afterExpiry: stop
    start: 2600ms
    does:
      - { at: 3001ms, set: /, data: '{client}-{n}' }
  guest2:
    session: 20s
    afterExpiry: stop
    start: 3001ms
    does:
      - { auth: super:test }
      - { set: /e/b/x, data: '{client}-{n}' }
  host3:
    session: 20s
    afterExpiry: stop
    start: 3800ms
    does:
      - { at: 4201ms, set: /, data: '{client}-{n}' }
  guest3:
    session: 20s
    afterExpiry: stop
    start: 3800ms
    does:
      - { at: 4201ms, get: /e/b, watch: true }
      - { at: 4201ms, multi: [{ check: /e/b, version: -1 }, { delete: /e/b, version: 1 }, { set: /e/b, size: 38B }, { check: /e/b, version: 0 }] }
      - { at: 4201ms, children: /e/a, watch: true }
      - { at: 4201ms, getAcl: /e/b }
      - { at: 4201ms, addWatch: /e, recursive: true }
  host4:
    session: 20s
    afterExpiry: stop
    start: 5s
    does:
      - { at: 5401ms, set: /, data: '{client}-{n}' }
      - { at: 5401ms, set: /, data: '{client}-{n}' }
  guest4:
    session: 20s
    afterExpiry: stop
    start: 5s
    does:
      - { create: /e/b, data: '{client}-{n}', ephemeral: true }
      - { children: /e/b/x, watch: true }
      - { at: 5401ms, multiRead: [{ get: /e }, { get: /e/b }, { children: /e/a }] }
      - { at: 5401ms, whoAmI: true }
      - { at: 5401ms, create: /e/b/x, data: '{client}-{n}', ephemeral: true, sequential: true }
      - { at: 5401ms, multiRead: [{ children: /e/b/x }] }
timeline:
  - { at: 800ms, restart: all }
  - { at: 1200ms, hold: [leader, followers], oneWay: true, for: 200ms }
  - { at: 1380ms, disconnect: [leader, followers] }
  - { at: 1380ms, crash: leader, restartAfter: 700ms }
  - { when: { event: delivered, with: { packet: TRUNC }, since: 1200ms }, hold: [that process, all], oneWay: true, for: 99ms }
  - { when: { event: delivered, with: { packet: TRUNC }, since: 1200ms }, after: 5ms, failWrites: that process, for: 22ms }
  - { at: 2600ms, restart: all }
  - { at: 3s, crash: any follower, restartAfter: 100ms }
  - { when: { event: newLeaderAcked, since: 3s }, clog: guest2, for: 20ms }
  - { when: { event: newLeaderAcked, since: 3s }, flood: any server, connections: 11, sessions: true, for: 2876ms }
  - { at: 3800ms, restart: all }
  - { at: 4200ms, pause: guest3, until: { event: newLeaderAcked, since: 4200ms } }
  - { at: 4200ms, crash: any follower, restartAfter: 100ms }
  - { at: 5s, restart: all }
  - { at: 5402ms, disconnect: [any follower, all] }
duration: 6309ms
settling: 200600ms
