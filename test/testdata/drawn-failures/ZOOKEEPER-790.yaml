name: fuzz
description: 'Drawn by the fuzzer from the seed "1/18".'
release: ZOOKEEPER-790
inspections: 1
generated: true
ensemble:
  servers: [zk1, zk2, zk3, zk4, zk5]
  tickTime: 200ms
  initLimit: 8
  syncLimit: 3
  snapCount: 10
  juteMaxBuffer: 2KiB
  maxBatchSize: 10
  superDigest: 'super:D/InIHSb7yEEbrWz8b9l71RjZJU='
  extendedTypesEnabled: true
  containerCheckInterval: 700ms
disks:
  halfWrittenFiles: true
processes:
  boot: { uniform: [50ms, 150ms] }
clients:
  alice:
    servers: [zk3]
    session: 1201ms
    reads: synced
    afterExpiry: stop
    start: 1438ms
    does:
      - { create: /a, data: '{client}-{n}' }
      - { create: /b, data: '{client}-{n}' }
      - { create: /c, data: '{client}-{n}' }
      - { backToBack: 1, from: 1422ms, until: 8780ms, times: 13, create: /a, data: '{client}-{n}' }
      - { every: 564ms, from: 1446ms, until: 8780ms, times: 13, create: /a/lock-, data: '{client}-{n}', ephemeral: true, sequential: true }
      - { every: { exponential: { mean: 140ms, min: 1ms } }, from: 1466ms, until: 8780ms, times: 13, children: /a, watch: true }
  molly:
    session: 4s
    does:
      - { at: 2918ms, create: /many, data: '{client}-{n}' }
      - { backToBack: 7, from: 2918ms, until: 8780ms, times: 7, create: '/many/xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx-{n}', data: '{client}-{n}', ephemeral: true }
      - { backToBack: 7, from: 2918ms, until: 8780ms, times: 7, exists: '/many/xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx-{n}', watch: true }
      - { at: 7655ms, children: /many }
      - { at: 6550ms, close: session }
  xavier:
    address: 10.0.0.1
    session: 4s
    does:
      - { everySession: true, auth: ben:secret }
      - { everySession: true, create: /e, data: '{client}-{n}' }
      - { everySession: true, create: /e/a, data: '{client}-{n}' }
      - { every: 500ms, from: 1s, until: 8780ms, times: 2, getEphemerals: /e/a/x }
      - { every: 500ms, from: 1030ms, until: 8780ms, times: 2, create: /e/a/x, data: '{client}-{n}', sequential: true, acl: ['auth::r'] }
      - { every: 500ms, from: 1060ms, until: 8780ms, times: 2, set: /e/a/x, version: 1 }
      - { every: 1500ms, from: 5500ms, until: 8780ms, times: 1, multi: [{ set: /e/a/x, data: '{client}-{n}', version: 0 }, { create: /e/a/x/x, data: '{client}-{n}', sequential: true }, { set: /e/a/x, data: '{client}-{n}', version: 1 }] }
      - { every: 1500ms, from: 5500ms, until: 8780ms, times: 1, create: /e/a/x, data: '{client}-{n}' }
      - { every: 1500ms, from: 5500ms, until: 8780ms, times: 1, create: /e/a/x/x, data: '{client}-{n}', ephemeral: true }
      - { every: 1500ms, from: 5500ms, until: 8780ms, times: 1, create: /e/a/x/y, data: '{client}-{n}', ephemeral: true }
      - { every: 1500ms, from: 5500ms, until: 8780ms, times: 1, removeWatches: /e/a/x }
      - { every: 1500ms, from: 5500ms, until: 8780ms, times: 1, set: /e, size: 4007B }
      - { every: 1500ms, from: 5500ms, until: 8780ms, times: 1, get: /e }
      - { every: 1500ms, from: 6500ms, until: 8780ms, times: 1, create: /e/a/x0000000001, data: '{client}-{n}' }
      - { every: 1500ms, from: 6500ms, until: 8780ms, times: 1, create: /e/a/x/x, data: '{client}-{n}', ttl: 501ms, acl: ['world:anyone:'] }
      - { every: 1s, from: 3500ms, until: 8780ms, times: 1, create: /e/p22, data: '{client}-{n}', ephemeral: true, sequential: true, acl: ['auth::cdr', world:anyone:a] }
      - { every: 1s, from: 3530ms, until: 8780ms, times: 1, exists: /e/p22 }
      - { every: 1s, from: 3560ms, until: 8780ms, times: 1, set: /e/p22, data: '{client}-{n}', version: 2 }
      - { every: 1s, from: 3590ms, until: 8780ms, times: 1, children: /e/p22, watch: true }
      - { every: 1s, from: 3620ms, until: 8780ms, times: 1, multi: [{ create: /e/a/x, data: '{client}-{n}' }, { create: /e, ttl: 1ms, acl: ['auth::d', world:anyone:a] }, { delete: /e/a/x/x }, { delete: /e/a/x/x, version: 1 }] }
      - { every: 1s, from: 3650ms, until: 8780ms, times: 1, set: /e/a/x }
      - { every: 1s, from: 3680ms, until: 8780ms, times: 1, create: /e/p14, size: 57B, acl: [world:anyone:dwa] }
      - { every: 1s, from: 3710ms, until: 8780ms, times: 1, get: /e/p14/x }
      - { every: 1s, from: 3740ms, until: 8780ms, times: 1, addWatch: /e/p14/x }
      - { every: 1s, from: 3770ms, until: 8780ms, times: 1, getAcl: /e/p14 }
      - { every: 500ms, from: 6500ms, until: 8780ms, times: 1, getEphemerals: / }
      - { every: 500ms, from: 6530ms, until: 8780ms, times: 1, create: /e/p28, data: '{client}-{n}', acl: [world:anyone:r], withoutStat: true }
      - { every: 500ms, from: 6560ms, until: 8780ms, times: 1, setAcl: /e/p28, acl: ['auth::rwa', world:anyone:a], version: 0 }
      - { every: 500ms, from: 6590ms, until: 8780ms, times: 1, removeWatches: /e/p28/x, type: persistent }
      - { every: 500ms, from: 6620ms, until: 8780ms, times: 1, set: /e/p28, data: '{client}-{n}' }
      - { every: 500ms, from: 6650ms, until: 8780ms, times: 1, create: /e/a/x, data: '{client}-{n}', container: true, acl: [world:anyone:cw] }
      - { every: 500ms, from: 6680ms, until: 8780ms, times: 1, multiRead: [{ children: /e/a/x/x }] }
  yvonne:
    address: 10.0.0.2
    session: 4s
    reads: synced
    does:
      - { every: 500ms, from: 4s, until: 8780ms, times: 2, set: /e/a/x, data: '{client}-{n}', version: 1 }
      - { every: 500ms, from: 4s, until: 8780ms, times: 2, getAllChildrenNumber: /e/a/x }
      - { every: 500ms, from: 4s, until: 8780ms, times: 2, delete: /e/a/x/x }
      - { every: 500ms, from: 4s, until: 8780ms, times: 2, delete: /e/a/x }
      - { every: 500ms, from: 4s, until: 8780ms, times: 2, create: /e/a/x, data: '{client}-{n}', acl: ['auth::rwa', world:anyone:a] }
      - { every: 500ms, from: 4s, until: 8780ms, times: 2, getAcl: /e/a/x }
      - { every: 500ms, from: 4s, until: 8780ms, times: 2, delete: /e/a/x }
      - { every: 1500ms, from: 7s, until: 8780ms, times: 1, set: /e, size: 4008B }
      - { every: 1500ms, from: 7s, until: 8780ms, times: 1, get: /e }
      - { every: 1500ms, from: 7s, until: 8780ms, times: 1, set: /e/a/x }
      - { every: 1500ms, from: 7s, until: 8780ms, times: 1, create: /e/a/x, data: '{client}-{n}' }
      - { every: 1500ms, from: 7s, until: 8780ms, times: 1, set: /e/a/x, data: '{client}-{n}' }
      - { every: 1500ms, from: 7s, until: 8780ms, times: 1, get: /e/a/x }
      - { every: 1s, from: 8500ms, until: 8780ms, times: 2, multiRead: [{ get: /e/a/x }, { get: /e/a/x }, { children: /e/a/x }] }
      - { every: 1s, from: 8500ms, until: 8780ms, times: 2, create: /e/p15, data: '{client}-{n}', ephemeral: true, acl: [digest:ann:cda, world:anyone:dwa], withoutStat: true }
      - { every: 1s, from: 8500ms, until: 8780ms, times: 2, get: /e/p15/x, watch: true }
      - { every: 1s, from: 8500ms, until: 8780ms, times: 2, removeWatches: /e/p15/x, type: children }
      - { every: 1s, from: 8500ms, until: 8780ms, times: 2, getAcl: /e/p15 }
      - { every: 1s, from: 8500ms, until: 8780ms, times: 2, getAllChildrenNumber: /e/a/..x }
      - { every: 1s, from: 4500ms, until: 8780ms, times: 1, set: /e/a, version: 0 }
      - { every: 1s, from: 4500ms, until: 8780ms, times: 1, set: /e/a/x/x, data: '{client}-{n}', version: 2 }
      - { every: 1s, from: 4500ms, until: 8780ms, times: 1, set: /e/a/x, data: '{client}-{n}', version: 2147483647 }
      - { every: 1s, from: 4500ms, until: 8780ms, times: 1, create: /e/a/x, data: '{client}-{n}' }
      - { every: 1s, from: 4500ms, until: 8780ms, times: 1, create: /e/a/x/x, data: '{client}-{n}', ephemeral: true }
      - { every: 1s, from: 4500ms, until: 8780ms, times: 1, create: /e/a/x/y, data: '{client}-{n}', ephemeral: true }
      - { every: 1500ms, from: 2s, until: 8780ms, times: 1, create: /e/p8, data: '{client}-{n}', ephemeral: true, sequential: true, acl: ['auth::dw', world:anyone:a] }
      - { every: 1500ms, from: 2s, until: 8780ms, times: 1, multi: [{ create: { unchecked: / }, data: '{client}-{n}', acl: ['auth::cdr', world:anyone:a] }, { check: /e/p8/x., version: 2 }, { check: /e/p8/x, version: 0 }] }
      - { every: 1500ms, from: 2s, until: 8780ms, times: 1, getAllChildrenNumber: { unchecked: /e/p8/. } }
      - { every: 1500ms, from: 2s, until: 8780ms, times: 1, exists: /e/p8 }
      - { every: 1500ms, from: 2s, until: 8780ms, times: 1, create: /e/a/x, data: '{client}-{n}' }
      - { every: 1500ms, from: 2s, until: 8780ms, times: 1, set: /e/a/x, data: '{client}-{n}' }
      - { every: 1500ms, from: 2s, until: 8780ms, times: 1, get: /e/a/x }
      - { every: 1500ms, from: 2s, until: 8780ms, times: 1, getAllChildrenNumber: /e/a/x }
      - { every: 1500ms, from: 2s, until: 8780ms, times: 1, multiRead: [{ children: /e/a/x/x }, { get: /e/a }] }
      - { every: 1s, from: 5500ms, until: 8780ms, times: 1, multi: [{ check: /e/a/x, version: 1 }, { create: /e, data: '{client}-{n}', ephemeral: true, sequential: true, acl: ['world:anyone:'] }] }
      - { every: 1s, from: 5503ms, until: 8780ms, times: 1, create: /e/p1, size: 4009B, ephemeral: true, sequential: true, acl: ['auth::drw'] }
      - { every: 1s, from: 5506ms, until: 8780ms, times: 1, whoAmI: true }
      - { every: 1s, from: 5509ms, until: 8780ms, times: 1, removeWatches: /e/p1, type: recursive }
      - { every: 1s, from: 5512ms, until: 8780ms, times: 1, addWatch: /e/p1 }
      - { every: 1s, from: 5515ms, until: 8780ms, times: 1, multi: [{ check: /e/a/x, version: 0 }, { delete: /e/a/x/x }] }
  walter:
    session: 1500ms
    does:
      - { every: 239ms, from: 326ms, times: 56, create: '/{client}-{n}', data: '{client}-{n}' }
  wendy:
    session: 800ms
    does:
      - { every: 393ms, from: 394ms, times: 34, create: '/{client}-{n}', data: '{client}-{n}' }
timeline:
  - { at: 812ms, crash: [zk1, zk2, zk3, zk4, zk5] }
  - { then: 0s, restart: [zk2, zk3, zk5] }
  - { when: { event: epochWritten, with: { file: currentEpoch }, since: previous }, after: 20ms, crash: [zk3, zk5], power: lost, lose: torn }
  - { then: 0s, restart: [zk1, zk2, zk4] }
  - { when: { event: epochWritten, with: { file: currentEpoch }, on: zk1, since: previous }, crash: [zk1, zk2, zk3, zk4, zk5], power: lost, lose: torn }
  - { then: 0s, restart: [zk1, zk2, zk5] }
  - { when: { event: proposed, count: 3, since: previous }, crash: followers, power: lost, lose: all }
  - { then: 8ms, crash: [zk1, zk2, zk3, zk4, zk5], power: lost, lose: all }
  - { then: 0s, restart: [zk1, zk4, zk5] }
  - { when: { event: epochWritten, with: { file: currentEpoch }, on: zk4, since: previous }, crash: [zk1, zk5], power: lost, lose: all }
  - { then: 0s, restart: [zk2, zk3, zk4] }
  - { when: { event: proposed, count: 3, since: previous }, crash: [zk1, zk2, zk3, zk4, zk5] }
  - { then: 0s, restart: [zk1, zk2, zk3] }
  - { when: { event: epochWritten, with: { file: currentEpoch }, on: zk1, since: previous }, crash: [zk1, zk2, zk3, zk4, zk5], power: lost, lose: all }
  - { then: 0s, restart: [zk1, zk3, zk5] }
  - { when: { event: committed, count: 2, since: previous }, crash: [zk1, zk2, zk3, zk4, zk5], power: lost, lose: all }
  - { then: 0s, restart: [zk2, zk4, zk5] }
  - { when: { event: elected, since: previous }, after: 1ms, restart: [zk1, zk2, zk3, zk4, zk5] }
  - { when: { event: serving, on: zk1, since: previous }, after: 2ms, crash: [zk2, zk5] }
  - { then: 0s, restart: [zk1, zk3, zk4] }
  - { when: { event: delivered, with: { packet: ACK }, since: previous }, after: 5ms, crash: [zk3, zk4], power: lost }
  - { then: 0s, restart: [zk1, zk2, zk5] }
  - { when: { event: proposed, since: previous }, after: 20ms, crash: [zk1, zk2, zk3, zk4, zk5], power: lost }
  - { then: 0s, restart: [zk2, zk4, zk5] }
  - { when: { event: epochWritten, with: { file: currentEpoch }, on: zk4, since: previous }, after: 1ms, crash: [zk2, zk5], power: lost, lose: all }
  - { then: 0s, restart: [zk1, zk3, zk4] }
  - { when: { event: proposed, count: 3, since: previous }, after: 1ms, restart: [zk1, zk2, zk3, zk4, zk5] }
  - { when: { event: snapshotStarted, on: zk4, since: 3477ms }, crash: zk4, restartAfter: 0s }
  - { at: 5966ms, flipBit: zk5 }
duration: 13170ms
settling: 155s
