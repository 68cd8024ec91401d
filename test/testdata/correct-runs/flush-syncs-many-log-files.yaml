name: flush-syncs-many-log-files
description: With a snapCount of 4, one flush has to sync dozens of log files.
steps: judged
healthy: {}
inspections: 1
generated: true
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 200ms
  syncLimit: 46
  connectToLearnerMasterLimit: 10
  maxSessionTimeout: 17720ms
  snapCount: 4
  snapshotSizeFactor: -1
  preAllocSize: 0B
  superDigest: 'super:D/InIHSb7yEEbrWz8b9l71RjZJU='
  extendedTypesEnabled: true
  containerCheckInterval: 700ms
network:
  latency: { uniform: [3750us, 15ms] }
  offset: 0s
disks:
  fsync: { uniform: [10ms, 40ms] }
  halfWrittenFiles: true
clocks:
  zk2: { offset: -39s, drift: 388ppm }
  zk3: { offset: -21s, drift: -440ppm }
processes:
  boot: { uniform: [50ms, 150ms] }
clients:
  alice:
    session: 17720ms
    start: 522ms
    does:
      - { create: /a, data: '{client}-{n}' }
      - { create: /b, data: '{client}-{n}' }
      - { create: /c, data: '{client}-{n}' }
      - { every: 173ms, from: 1316ms, until: 7572ms, times: 9, getEphemerals: / }
      - { every: { exponential: { mean: 171ms, min: 1ms } }, from: 1381ms, until: 7572ms, times: 9, multiRead: [{ children: /c }, { get: /b/z }, { children: /c }] }
      - { every: { exponential: { mean: 37ms, min: 1ms } }, from: 834ms, until: 7572ms, times: 9, addWatch: /b }
      - { every: 665ms, from: 1580ms, until: 7572ms, times: 9, addWatch: /a/x, recursive: true }
  xavier:
    address: 10.0.0.1
    session: 17720ms
    does:
      - { everySession: true, auth: ann:secret }
      - { everySession: true, create: /e, data: '{client}-{n}' }
      - { everySession: true, create: /e/a, data: '{client}-{n}' }
      - { every: 1s, from: 2500ms, until: 7572ms, times: 1, multiRead: [{ get: /e/b }, { children: /e/b }] }
      - { every: 1s, from: 2500ms, until: 7572ms, times: 1, delete: /e/a/x/x }
      - { every: 1s, from: 2500ms, until: 7572ms, times: 1, delete: /e/a/x }
      - { every: 1s, from: 2500ms, until: 7572ms, times: 1, create: /e/a/x, data: '{client}-{n}', acl: ['auth::crw', world:anyone:ra] }
      - { every: 1s, from: 2500ms, until: 7572ms, times: 1, getAcl: /e/a/x }
      - { every: 1s, from: 2500ms, until: 7572ms, times: 1, delete: /e/a/x }
      - { every: 1s, from: 2500ms, until: 7572ms, times: 1, create: /e/p3, data: '{client}-{n}', ephemeral: true, withoutStat: true }
      - { every: 1s, from: 2500ms, until: 7572ms, times: 1, addWatch: /e/p3/x, recursive: true }
      - { every: 1s, from: 2500ms, until: 7572ms, times: 1, exists: /e/p3 }
      - { every: 1s, from: 2500ms, until: 7572ms, times: 1, checkWatches: /e/p3, type: data }
      - { every: 1s, from: 1s, until: 7572ms, times: 1, delete: /e/a/x/x }
      - { every: 1s, from: 1003ms, until: 7572ms, times: 1, delete: /e/a/x }
      - { every: 1s, from: 1006ms, until: 7572ms, times: 1, create: /e/a/x, data: '{client}-{n}', acl: ['auth::c', world:anyone:c] }
      - { every: 1s, from: 1009ms, until: 7572ms, times: 1, getAcl: /e/a/x }
      - { every: 1s, from: 1012ms, until: 7572ms, times: 1, delete: /e/a/x }
      - { every: 1s, from: 1015ms, until: 7572ms, times: 1, exists: /e/a/x, watch: true }
      - { every: 1s, from: 5500ms, until: 7572ms, times: 2, create: /e/p18, data: '{client}-{n}', ephemeral: true }
      - { every: 1s, from: 5530ms, until: 7572ms, times: 2, multiRead: [{ children: /e/p18/x }, { children: /e/p18 }] }
      - { every: 1s, from: 5560ms, until: 7572ms, times: 2, children: /e/p18 }
      - { every: 1s, from: 5590ms, until: 7572ms, times: 2, addWatch: /e/p18, recursive: true }
      - { every: 1s, from: 5620ms, until: 7572ms, times: 2, create: /e/p16, data: '{client}-{n}', sequential: true, acl: ['auth::cdrwa', world:anyone:a] }
      - { every: 1s, from: 5650ms, until: 7572ms, times: 2, addWatch: /e/p16, recursive: true }
      - { every: 1s, from: 5680ms, until: 7572ms, times: 2, auth: ben:secret }
      - { every: 1s, from: 5710ms, until: 7572ms, times: 2, getAllChildrenNumber: /e/p16 }
      - { every: 1s, from: 5740ms, until: 7572ms, times: 2, create: /e/a/x, data: '{client}-{n}' }
      - { every: 1s, from: 5770ms, until: 7572ms, times: 2, set: /e/a/x, data: '{client}-{n}' }
      - { every: 1s, from: 5800ms, until: 7572ms, times: 2, get: /e/a/x }
      - { every: 1s, from: 5830ms, until: 7572ms, times: 2, multiRead: [{ get: /e }, { get: /e/a/x }] }
      - { every: 1s, from: 7s, until: 7572ms, times: 1, getEphemerals: / }
      - { every: 1s, from: 7s, until: 7572ms, times: 1, getEphemerals: / }
      - { every: 1s, from: 7s, until: 7572ms, times: 1, delete: /e/a/x/x }
      - { every: 1s, from: 7s, until: 7572ms, times: 1, delete: /e/a/x }
      - { every: 1s, from: 7s, until: 7572ms, times: 1, create: /e/a/x, data: '{client}-{n}', acl: [world:anyone:rwa], withoutStat: true }
      - { every: 1s, from: 7s, until: 7572ms, times: 1, create: /e/a/x/x, data: '{client}-{n}' }
      - { every: 1s, from: 1500ms, until: 7572ms, times: 1, delete: /e/a/x/x }
      - { every: 1s, from: 1530ms, until: 7572ms, times: 1, delete: /e/a/x }
      - { every: 1s, from: 1560ms, until: 7572ms, times: 1, create: /e/a/x, size: 4B, container: true }
      - { every: 1s, from: 1590ms, until: 7572ms, times: 1, create: /e/a/x/x, data: '{client}-{n}' }
      - { every: 1s, from: 1620ms, until: 7572ms, times: 1, children: /e, watch: true }
      - { every: 1s, from: 1650ms, until: 7572ms, times: 1, create: /e/a/x, data: '{client}-{n}' }
      - { every: 1s, from: 1680ms, until: 7572ms, times: 1, create: /e/a/x/x, data: '{client}-{n}', ephemeral: true }
      - { every: 1s, from: 1710ms, until: 7572ms, times: 1, create: /e/a/x/y, data: '{client}-{n}', ephemeral: true }
      - { every: 1s, from: 1740ms, until: 7572ms, times: 1, create: /e/p7, data: '{client}-{n}', ephemeral: true, sequential: true, acl: [world:anyone:drw] }
      - { every: 1s, from: 1770ms, until: 7572ms, times: 1, exists: /e/p7/x }
      - { every: 1s, from: 1800ms, until: 7572ms, times: 1, getAllChildrenNumber: /e/p7 }
      - { every: 1s, from: 1830ms, until: 7572ms, times: 1, auth: ann:guessed }
  yvonne:
    address: 10.0.0.2
    session: 17720ms
    does:
      - { everySession: true, auth: ann:secret }
      - { everySession: true, auth: ben:secret }
      - { every: 1500ms, from: 5s, until: 7572ms, times: 1, create: /e/a/x, data: '{client}-{n}' }
      - { every: 1500ms, from: 5s, until: 7572ms, times: 1, set: /e/a/x, size: 49B }
      - { every: 1500ms, from: 5s, until: 7572ms, times: 1, get: /e/a/x }
      - { every: 1500ms, from: 5s, until: 7572ms, times: 1, multi: [{ delete: /e/a/x/x }, { create: /e/a/xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx, size: 18B, acl: [world:anyone:da, world:anyone:da] }, { create: /e/a/x, size: 26B, ttl: 188ms, acl: [world:anyone:cra] }] }
      - { every: 500ms, from: 6500ms, until: 7572ms, times: 2, whoAmI: true }
      - { every: 500ms, from: 6500ms, until: 7572ms, times: 2, create: /e/a, data: '{client}-{n}', ephemeral: true, acl: [world:anyone:a] }
      - { every: 500ms, from: 6500ms, until: 7572ms, times: 2, create: /e/a/x, data: '{client}-{n}', acl: [ip:10.0.0.1:w, world:anyone:wa] }
      - { every: 500ms, from: 6500ms, until: 7572ms, times: 2, create: /e/a/x/x, data: '{client}-{n}', acl: ['auth::r', world:anyone:a] }
      - { every: 500ms, from: 5500ms, until: 7572ms, times: 1, children: /e/a/x }
      - { every: 500ms, from: 5503ms, until: 7572ms, times: 1, delete: /e/a/x/x, version: 2 }
      - { every: 500ms, from: 6s, until: 7572ms, times: 2, get: /e/a/x }
      - { every: 500ms, from: 6s, until: 7572ms, times: 2, multi: [{ create: /e/a/x, size: 14B, acl: [world:anyone:dra] }, { set: /e/a/x/x, size: 11B, version: 2 }] }
      - { every: 500ms, from: 6s, until: 7572ms, times: 2, whoAmI: true }
      - { every: 1s, from: 6s, until: 7572ms, times: 2, set: /e/b, data: '', version: 0 }
      - { every: 1s, from: 6s, until: 7572ms, times: 2, sync: /e }
      - { every: 1500ms, from: 3500ms, until: 7572ms, times: 1, getEphemerals: "/e/a/x ~ " }
      - { every: 1500ms, from: 3500ms, until: 7572ms, times: 1, create: /e/p9, size: 27B, sequential: true, acl: [world:anyone:cwa] }
      - { every: 1500ms, from: 3500ms, until: 7572ms, times: 1, delete: /zookeeper/config, version: 0 }
      - { every: 1500ms, from: 3500ms, until: 7572ms, times: 1, children: /e/p9, watch: true }
      - { every: 1500ms, from: 3500ms, until: 7572ms, times: 1, create: /e/p9, data: '{client}-{n}', ephemeral: true, acl: ['auth::dwa', world:anyone:dwa], withoutStat: true }
      - { every: 1500ms, from: 3500ms, until: 7572ms, times: 1, delete: /e/a/x, version: 0 }
      - { every: 1500ms, from: 5500ms, until: 7572ms, times: 1, create: /e/a/x, data: "é", container: true, acl: ['auth::c', world:anyone:dwa] }
      - { every: 1500ms, from: 5500ms, until: 7572ms, times: 1, multiRead: [{ children: /zookeeper/x }, { children: /e }] }
      - { every: 1s, from: 2500ms, until: 7572ms, times: 1, create: /e/p27, size: 32B }
      - { every: 1s, from: 2500ms, until: 7572ms, times: 1, checkWatches: /e/p27, type: persistent }
      - { every: 1s, from: 2500ms, until: 7572ms, times: 1, set: /e/p27, data: '{client}-{n}' }
      - { every: 1s, from: 2500ms, until: 7572ms, times: 1, getAllChildrenNumber: /e/p27 }
      - { every: 1s, from: 2500ms, until: 7572ms, times: 1, getEphemerals: / }
  idler:
    servers: [zk3, zk1]
    session: 17720ms
    does:
      - { at: 1s, create: /idler, data: '{client}-{n}', ephemeral: true }
      - { at: 11672ms, sync: / }
      - { at: 11672ms, create: /last, data: '{client}-{n}' }
  pusher:
    session: 17720ms
    does:
      - { every: 196ms, from: 1s, times: 49, create: /pushed-, data: '{client}-{n}', sequential: true }
  tenant:
    session: 17720ms
    does:
      - { at: 1921ms, create: /box, data: '{client}-{n}', container: true }
      - { at: 1921ms, create: /box/x, data: '{client}-{n}' }
      - { at: 1921ms, delete: /box/x }
timeline:
  - { at: 5477ms, disconnect: [xavier, all] }
  - { at: 5726ms, disconnect: [pusher, all] }
  - { at: 2392ms, disconnect: [tenant, all] }
  - { at: 9522ms, disconnect: [idler, all] }
  - { at: 6545ms, disconnect: [alice, all] }
  - { at: 9488ms, disconnect: [idler, all] }
  - { at: 1638ms, hold: [leader, all], oneWay: true, for: 1476ms }
  - { at: 4100ms, pause: idler, for: 1476ms }
  - { at: 6571ms, stallDisk: leader, for: 1476ms }
  - { at: 9159ms, pause: idler, for: 1025ms }
duration: 12172ms
settling: 173s
