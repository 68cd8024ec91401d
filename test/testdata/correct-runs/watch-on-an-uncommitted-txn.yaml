name: watch-on-an-uncommitted-txn
description: >
  A read-only server shows a txn that is not committed yet, and its client sets a watch. The later commit of that txn
  does not trigger the watch.
generated: true
ensemble:
  servers:
    - zk1
    - zk2
    - { name: zk5, id: 5, role: observer, joins: true }
    - { name: zk6, id: 6, joins: true }
  tickTime: 200ms
  initLimit: 106
  syncLimit: 19
  reconfigEnabled: true
  localSessionsEnabled: true
  readOnlyModeEnabled: true
  skipACL: true
network:
  latency: { exponential: { mean: 1ms, min: 200us } }
  jitter: { exponential: { mean: 2ms } }
disks:
  fsync: { uniform: [20ms, 150ms] }
  throughput: 6MiB/s
processes:
  boot: { uniform: [50ms, 150ms] }
  stage: { uniform: [0s, 10ms] }
clients:
  carol:
    session: 1200ms
    canBeReadOnly: true
    afterExpiry: stop
    start: 1352ms
    does:
      - { every: 1454ms, from: 1ms, times: 2, get: /zookeeper/config, watch: true }
  dave:
    session: 4s
    canBeReadOnly: true
    afterExpiry: stop
    does:
      - { at: 346ms, create: /b, data: '{client}-{n}' }
  operator:
    session: 4s
    does:
      - { every: 734ms, from: 711ms, times: 1, reconfig: { add: 'server.6=zk6:2888:3888;2181' } }
timeline:
  - { at: 1252ms, crash: majority, restartAfter: 5500ms }
duration: 3352ms
settling: 350s
