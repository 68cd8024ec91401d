name: observer-logs-behind-a-gap
description: >
  A bit flips in the snapshot that a running server without a vote has from its leader. It goes on logging, but a
  restart cannot reach these txns, and finds an empty history.
generated: true
ensemble:
  servers:
    - zk1
    - zk2
    - zk3
    - { name: zk4, role: observer, joins: true }
    - { name: zk5, joins: true }
  reconfigEnabled: true
  skipACL: true
processes:
  boot: { uniform: [50ms, 150ms] }
clients:
  bob:
    session: 600ms
    afterExpiry: stop
    does:
      - { every: 477ms, from: 2ms, until: 5270ms, times: 2, create: '/ready-{n}', data: '{client}-{n}' }
  operator:
    session: 4s
    does:
      - { every: 790ms, from: 3ms, until: 5270ms, times: 2, reconfig: { add: 'server.4=zk4:2888:3888:observer;2181', version: '100000000' } }
timeline:
  - { when: { event: applied, on: leader, count: 3, since: 4ms }, flipBit: zk4, in: snapshot }
  - { at: 1004ms, crash: all, power: lost, lose: all, restartAfter: 100ms }
duration: 1005ms
settling: 6m
