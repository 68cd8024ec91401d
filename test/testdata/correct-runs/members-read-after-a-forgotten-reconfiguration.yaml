name: members-read-after-a-forgotten-reconfiguration
description: >
  As reconfiguration-that-its-leader-forgot, with clients that read /zookeeper/config. It shows the old members on the
  leader, and the new ones on a follower that has applied the txn.
generated: true
ensemble:
  servers:
    - zk1
    - zk2
    - zk3
    - { name: zk4, joins: true }
  reconfigEnabled: true
  skipACL: true
processes:
  boot: { uniform: [50ms, 150ms] }
clients:
  dave:
    session: 400ms
    afterExpiry: stop
    does:
      - { create: /a, data: '{client}-{n}' }
  operator:
    session: 4s
    does:
      - { at: 1200ms, reconfig: { members: 'server.3=zk3:2888:3888;2181,server.4=zk4:2888:3888;2181' } }
  reader2: { start: 2s, servers: [zk2], does: [{ every: 300ms, get: /zookeeper/config, watch: true }] }
  reader3: { start: 2s, servers: [zk3], does: [{ every: 300ms, get: /zookeeper/config, watch: true }] }
timeline:
  - { at: 700ms, crash: zk1, power: lost, restartAfter: 200ms }
  - { when: { event: elected, since: previous }, after: 200ms, failWrites: leader, until: { event: crashed } }
  - { at: 1s, crash: minority with leader, afterWrites: 2, restartAfter: 0s }
  - { at: 5s, crash: leader, restartAfter: 1s }
duration: 8s
settling: 6m
