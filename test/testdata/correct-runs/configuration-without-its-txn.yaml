name: configuration-without-its-txn
description: >
  The leader loses the txn of a reconfiguration, but not the proposed configuration, and completes it when it leads
  again. /zookeeper/config has changed without a txn, and a client that sets its watch again is told so.
release: ZABSIM-26
generated: true
ensemble:
  servers:
    - { name: zk2, id: 2 }
    - { name: zk3, id: 3 }
  reconfigEnabled: true
  skipACL: true
clients:
  operator:
    session: 4s
    does:
      - { every: 947ms, from: 266ms, times: 2, reconfig: { members: 'server.2=zk2:2888:3888;2181,server.3=zk3:2888:3888;2181' } }
      - { at: 1s, get: /zookeeper/config, watch: true }
timeline:
  - { when: { event: configurationWritten }, after: 20ms, crash: [zk2, zk3], power: lost, lose: all, afterWrites: 9, restartAfter: 0s }
duration: 1214ms
settling: 6m
