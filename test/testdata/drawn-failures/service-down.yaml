name: fuzz
description: 'Drawn by the fuzzer from the seed "a3.5.10/11".'
release: 3.5.10
inspections: 3
generated: true
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 200ms
  initLimit: 8
  syncLimit: 3
  snapCount: 10
  txnLogSizeLimit: 500B
  snapSizeLimit: 1KiB
  purgeInterval: 2s
  forceSync: false
  maxBatchSize: 1
  cnxTimeout: 1s
  electionPortBindRetry: 0
  leaderConnectDelayDuringRetry: 300ms
  superDigest: 'super:D/InIHSb7yEEbrWz8b9l71RjZJU='
  extendedTypesEnabled: true
  enforceQuota: true
  containerCheckInterval: 250ms
disks:
  halfWrittenFiles: true
processes:
  boot: { uniform: [50ms, 150ms] }
clients:
  xavier:
    address: 10.0.0.1
    session: 4s
    does:
      - { everySession: true, auth: super:test }
      - { everySession: true, create: /e, data: '{client}-{n}' }
      - { everySession: true, create: /e/a, data: '{client}-{n}' }
      - { everySession: true, create: /zookeeper/quota/e, data: '{client}-{n}' }
      - { everySession: true, create: /zookeeper/quota/e/a, data: '{client}-{n}' }
      - { everySession: true, create: /zookeeper/quota/e/a/x, data: '{client}-{n}' }
      - { everySession: true, create: /zookeeper/quota/e/a/x/zookeeper_limits, data: 'count=-1,bytes=-1=;byteHardLimit=21' }
      - { everySession: true, create: /zookeeper/quota/e/a/x/zookeeper_stats, data: 'count=0,bytes=0' }
      - { at: 600ms, delete: /e/a/x, version: 1 }
      - { at: 600ms, create: /e/a/x/x, data: '{client}-{n}', ephemeral: true, acl: [ip:10.0.0.1:cdw, world:anyone:a], withoutStat: true }
      - { at: 600ms, addWatch: { unchecked: /e/a/x/x/. }, recursive: true }
      - { at: 808ms, auth: super:test }
      - { at: 808ms, auth: ann:guessed }
      - { at: 1060ms, get: /e/a/x/x }
      - { at: 1291ms, auth: ann:guessed }
      - { at: 1436ms, delete: /e/b, version: 1 }
      - { at: 1436ms, delete: /e/a/x, version: 2 }
      - { at: 1512ms, get: /e/a/x, watch: true }
      - { at: 1512ms, delete: /e/a/x/x }
      - { at: 1512ms, auth: ann:guessed }
      - { at: 1672ms, auth: ben:secret }
      - { at: 1672ms, create: /e/a/x, data: '{client}-{n}', ephemeral: true, acl: ['auth::cdrwa'] }
      - { at: 1672ms, addWatch: /e }
      - { at: 1712ms, delete: /e/a/x }
      - { at: 1712ms, addWatch: /e/a/x }
      - { at: 1883ms, addWatch: /e/a/x }
      - { at: 1883ms, addWatch: / }
      - { at: 1883ms, addWatch: / }
      - { at: 2028ms, delete: /e/a/x, version: 0 }
      - { at: 2089ms, get: /e/a/x, watch: true }
      - { at: 2089ms, delete: /e/a/x, version: 0 }
      - { at: 2089ms, auth: ann:secret }
      - { at: 2328ms, get: /e/a/x, watch: true }
      - { at: 2466ms, auth: ann:secret }
      - { at: 2466ms, delete: /e/a/x/x }
      - { at: 2466ms, auth: super:test }
      - { at: 2632ms, get: /e/a/x, watch: true }
      - { at: 2771ms, delete: /e/a/x }
      - { at: 2965ms, addWatch: /e, recursive: true }
      - { at: 2965ms, auth: ann:guessed }
      - { at: 2965ms, create: /e/a/x/x, data: '{client}-{n}', ephemeral: true, acl: [world:anyone:ca, world:anyone:ca] }
      - { at: 3223ms, create: /e/a/x, data: '{client}-{n}', acl: [world:anyone:dwa], withoutStat: true }
      - { at: 3223ms, auth: ann:guessed }
      - { at: 3287ms, get: /e/a/x, watch: true }
      - { at: 3287ms, get: /e, watch: true }
      - { at: 3287ms, delete: /e/a/x }
      - { at: 3530ms, get: { unchecked: '' } }
      - { at: 3530ms, delete: /e/a/x }
      - { at: 3765ms, addWatch: /e/a/x/x }
      - { at: 3765ms, get: /e/a/x, watch: true }
      - { at: 3835ms, create: /e/a/x, container: true, acl: [digest:ann:cd, world:anyone:crwa] }
      - { at: 3835ms, addWatch: / }
      - { at: 3982ms, delete: /e/a/x }
      - { at: 3982ms, addWatch: /e/a/x }
      - { at: 3982ms, close: session }
  yvonne:
    address: 10.0.0.1
    session: 4s
    does:
      - { everySession: true, auth: ann:guessed }
      - { at: 600ms, get: /e/a/x/x, watch: true }
      - { at: 701ms, create: "/e/b", data: '{client}-{n}', acl: ['auth::a', world:anyone:a] }
      - { at: 701ms, auth: ann:secret }
      - { at: 701ms, delete: /e/b }
      - { at: 907ms, auth: super:test }
      - { at: 907ms, get: /e, watch: true }
      - { at: 965ms, addWatch: /, recursive: true }
      - { at: 965ms, delete: /e/a/x/x }
      - { at: 965ms, create: /e/a/x, data: '{client}-{n}', container: true, acl: [world:anyone:crwa, world:anyone:cdrwa, world:anyone:crwa] }
      - { at: 1009ms, auth: ben:secret }
      - { at: 1136ms, addWatch: /e/a/x, recursive: true }
      - { at: 1363ms, addWatch: /e }
      - { at: 1483ms, get: /e/a/x/x }
      - { at: 1483ms, addWatch: /e/b, recursive: true }
      - { at: 1587ms, delete: /e/a/x }
      - { at: 1769ms, get: /e/a/x }
      - { at: 1901ms, auth: super:test }
      - { at: 2049ms, auth: ann:secret }
      - { at: 2049ms, get: /e/a/x, watch: true }
      - { at: 2245ms, get: /e/a/x }
      - { at: 2245ms, auth: ann:guessed }
      - { at: 2347ms, addWatch: /e/a/x/x }
      - { at: 2459ms, create: /e/a/x, size: 33B, ephemeral: true, acl: ['auth::wa', world:anyone:crwa, 'auth::wa'] }
      - { at: 2459ms, get: /e/a/x/x }
      - { at: 2537ms, delete: /e/a/x }
      - { at: 2537ms, get: /e/a/x/x, watch: true }
      - { at: 2766ms, get: /e/a/x }
      - { at: 2852ms, create: /e/a/x/x, data: '', acl: ['auth::cd', world:anyone:cda] }
      - { at: 2852ms, get: /e, watch: true }
      - { at: 2918ms, create: /e/b, data: '{client}-{n}', container: true, acl: ['auth::cwa', world:anyone:a] }
      - { at: 3052ms, get: /e/a/x }
      - { at: 3052ms, auth: ann:secret }
      - { at: 3155ms, delete: /e/a/x, version: 0 }
      - { at: 3289ms, get: /e/a/x, watch: true }
      - { at: 3289ms, auth: ann:guessed }
      - { at: 3542ms, delete: /e, version: 2 }
      - { at: 3542ms, auth: super:test }
      - { at: 3686ms, delete: /e/a/x, version: 0 }
      - { at: 3849ms, auth: super:test }
      - { at: 3849ms, get: /e/a/x }
      - { at: 3849ms, delete: /e/a/x, version: 2 }
      - { at: 3939ms, get: /e/a/x/x, watch: true }
      - { at: 3939ms, delete: /e/a/x/x, version: 1 }
timeline:
  - { at: 1071ms, disconnect: [any server, all] }
  - { when: { event: newLeaderAcked, since: 1071ms }, stallDisk: that process, for: 122ms }
  - { at: 2177ms, disconnect: [any server, all] }
  - { when: { event: newLeaderAcked, since: 2177ms }, stallDisk: that process, for: 280ms }
  - { at: 2933ms, disconnect: [any server, all] }
  - { when: { event: newLeaderAcked, since: 2933ms }, stallDisk: that process, for: 286ms }
  - { at: 1101ms, crash: any server, restartAfter: 100ms }
  - { when: { event: epochWritten, since: 1101ms }, hold: [that process, all], oneWay: true, for: 312ms }
  - { at: 2209ms, crash: any server, restartAfter: 100ms }
  - { when: { event: epochWritten, since: 2209ms }, hold: [that process, all], oneWay: true, for: 366ms }
  - { at: 3648ms, crash: any server, restartAfter: 100ms }
  - { when: { event: epochWritten, since: 3648ms }, hold: [that process, all], oneWay: true, for: 132ms }
duration: 4016ms
settling: 147400ms
