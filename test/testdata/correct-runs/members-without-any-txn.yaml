name: members-without-any-txn
description: >
  A read-only server without any txn answers a read of /zookeeper/config. The client has seen no zxid, so its watch
  triggers when it is set again.
generated: true
ensemble:
  servers:
    - zk1
    - zk2
    - { name: zk4, id: 4, joins: true }
  tickTime: 500ms
  initLimit: 47
  syncLimit: 8
  reconfigEnabled: true
  localSessionsEnabled: true
  readOnlyModeEnabled: true
network:
  latency: { bimodal: { fast: 500us, slow: { uniform: [20ms, 100ms] }, slowShare: 2% } }
disks:
  fsync: { uniform: [20ms, 150ms] }
processes:
  boot: { uniform: [50ms, 150ms] }
clients:
  rita:
    canBeReadOnly: true
    does:
      - { every: 474ms, from: 1s, until: 7756ms, times: 3, get: /zookeeper/config, watch: true }
timeline:
  - { at: 900ms, crash: majority, restartAfter: 5500ms }
duration: 3s
settling: 355s
