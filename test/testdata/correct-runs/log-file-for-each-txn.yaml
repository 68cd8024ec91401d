name: log-file-for-each-txn
description: A small snapSizeLimit begins a log file for each txn.
steps: judged
healthy: {}
inspections: 1
generated: true
ensemble:
  servers:
    - { name: zk1, group: 1, weight: 2 }
    - { name: zk2, group: 2, weight: 3 }
    - { name: zk3, group: 1, weight: 2 }
    - { name: zk4, group: 2, weight: 1 }
    - { name: zk5, group: 1, weight: 3 }
  tickTime: 200ms
  initLimit: 8
  syncLimit: 125
  maxSessionTimeout: 49412ms
  snapshotSizeFactor: 0.9
  snapSizeLimit: 4KiB
  superDigest: 'super:D/InIHSb7yEEbrWz8b9l71RjZJU='
  containerCheckInterval: 700ms
  constants: { snapshotNodes: 5, senderPackets: 1, setWatchesLength: 5 }
network:
  latency: { uniform: [125us, 500us] }
  offset: 0s
disks:
  fsync: { uniform: [10ms, 40ms] }
  halfWrittenFiles: true
processes:
  boot: { uniform: [50ms, 150ms] }
  stage: { uniform: [0s, 2ms] }
clients:
  alice:
    servers: [zk3, zk4]
    session: 49412ms
    reads: synced
    start: 128ms
    does:
      - { create: /a, data: '{client}-{n}' }
      - { create: /b, data: '{client}-{n}' }
      - { create: /c, data: '{client}-{n}' }
      - { every: { exponential: { mean: 2360ms, min: 1ms } }, from: 1565ms, times: 2, get: /a }
      - { every: 137ms, from: 773ms, times: 2, exists: /a, watch: true }
      - { every: 126ms, from: 1224ms, times: 2, sync: / }
      - { every: 2529ms, from: 1227ms, times: 2, set: /a, data: '{client}-{n}' }
  bob:
    session: 49412ms
    reads: synced
    start: 1411ms
    does:
      - { create: /a, data: '{client}-{n}' }
      - { create: /b, data: '{client}-{n}' }
      - { create: /c, data: '{client}-{n}' }
      - { every: 554ms, from: 1299ms, times: 9, create: /a/y, data: '{client}-{n}' }
      - { every: { exponential: { mean: 151ms, min: 1ms } }, from: 826ms, times: 9, set: /b, data: '{client}-{n}' }
      - { every: { exponential: { mean: 157ms, min: 1ms } }, from: 614ms, times: 9, get: /b }
      - { at: 5740ms, close: session }
  xavier:
    address: 10.0.0.1
    session: 49412ms
    does:
      - { everySession: true, auth: ann:guessed }
      - { everySession: true, auth: ben:secret }
      - { everySession: true, create: /e, data: '{client}-{n}' }
      - { everySession: true, create: /e/a, data: '{client}-{n}' }
      - { every: 1500ms, from: 5s, times: 1, delete: /e/b/x }
      - { every: 1500ms, from: 5s, times: 1, delete: /e/b }
      - { every: 1500ms, from: 5s, times: 1, create: /e/b, size: 35B, ephemeral: true, sequential: true }
      - { every: 1500ms, from: 5s, times: 1, create: /e/b/x, data: '{client}-{n}' }
      - { every: 1500ms, from: 5s, times: 1, setAcl: /e/b, acl: ['auth::r', world:anyone:a] }
      - { every: 1500ms, from: 5s, times: 1, setAcl: /e, acl: [world:anyone:ca] }
      - { every: 1500ms, from: 5s, times: 1, children: /e/a, withStat: true }
      - { every: 500ms, from: 3s, times: 2, children: /e/b/x, withStat: true }
      - { every: 500ms, from: 3s, times: 2, multi: [{ set: /e/b, data: '{client}-{n}' }] }
      - { every: 1500ms, from: 5s, times: 2, setAcl: /e/a/x, acl: [world:anyone:drwa] }
      - { every: 1500ms, from: 5s, times: 2, setAcl: /e/b, acl: ['auth::dra', world:anyone:cdrw], version: 0 }
  yvonne:
    address: 10.0.0.2
    session: 49412ms
    does:
      - { everySession: true, auth: ben:secret }
      - { everySession: true, auth: super:test }
      - { every: 500ms, from: 2s, times: 1, setAcl: /e, acl: ['auth::rwa', world:anyone:dra] }
      - { every: 500ms, from: 2003ms, times: 1, multiRead: [{ get: /e }] }
      - { every: 500ms, from: 2006ms, times: 1, setAcl: /e/b, acl: ['auth::cdrwa', world:anyone:cdw, 'auth::cdrwa'], version: 0 }
      - { every: 500ms, from: 2009ms, times: 1, multi: [{ delete: /e/b, version: 0 }, { delete: /e/b }, { set: /e/b, data: '{client}-{n}' }] }
      - { every: 500ms, from: 2500ms, times: 1, children: /e/b/x, watch: true }
      - { every: 500ms, from: 2530ms, times: 1, removeWatches: /e/b }
      - { every: 500ms, from: 2560ms, times: 1, create: /e/b, size: 23B, container: true }
      - { every: 500ms, from: 2590ms, times: 1, addWatch: /e/b/x }
      - { every: 1500ms, from: 5500ms, times: 2, setAcl: /e/b, acl: [world:anyone:cra], version: 2 }
      - { every: 1500ms, from: 5500ms, times: 2, create: /e/b, data: '{client}-{n}', ephemeral: true }
      - { every: 1500ms, from: 5500ms, times: 2, children: /e/b/x, watch: true, withStat: true }
  idler:
    servers: [zk1, zk5]
    session: 49412ms
    does:
      - { at: 1s, create: /idler, data: '{client}-{n}', ephemeral: true }
      - { at: 5786ms, sync: / }
      - { at: 5786ms, create: /last, data: '{client}-{n}' }
  pusher:
    session: 49412ms
    does:
      - { every: 941ms, from: 1s, times: 27, create: /pushed-, data: '{client}-{n}', sequential: true }
timeline:
  - { at: 1607ms, disconnect: [bob, all] }
  - { at: 5145ms, disconnect: [xavier, all] }
duration: 6286ms
settling: 203800ms
