name: joining-server-ahead-of-the-leader
description: >
  The voters lose the txn of a reconfiguration in a power loss, and the joining server has it. With ZABSIM-26 the
  leader needs that server, and drops it again and again because it is ahead.
generated: true
ensemble:
  servers:
    - zk1
    - zk2
    - zk3
    - { name: zk4, joins: true }
  tickTime: 200ms
  initLimit: 105
  syncLimit: 19
  reconfigEnabled: true
  snapshotSizeFactor: -1
  preAllocSize: 0B
  purgeInterval: 2s
  skipACL: true
network:
  latency: { exponential: { mean: 1ms, min: 200us } }
  loss: 1%
disks:
  fsync: { uniform: [20ms, 150ms] }
  throughput: 33MiB/s
processes:
  boot: { uniform: [50ms, 150ms] }
  stage: { uniform: [0s, 20us] }
clients:
  alice:
    session: 1200ms
    reads: synced
    afterExpiry: stop
    start: 199ms
    does:
      - { create: /a, data: '{client}-{n}' }
  operator:
    session: 4s
    does:
      - { at: 1732ms, reconfig: { members: 'server.1=zk1:2888:3888;2181,server.3=zk3:2888:3888:observer;2181,server.4=zk4:2888:3888;2181', version: '100000000' } }
timeline:
  - { at: 388ms, crash: all, power: lost, lose: torn, restartAfter: 200ms }
  - { at: 1731ms, failWrites: zk3 }
  - { at: 925ms, crash: any client, restartAfter: 10ms }
  - { at: 791ms, crash: last struck, restartAfter: 200ms }
  - { when: { event: configurationWritten, count: 4, since: 1733ms }, crash: majority, power: lost, lose: all, restartAfter: 200ms }
duration: 3233ms
settling: 349600ms
