name: reconfiguration-that-its-leader-forgot
description: >
  The leader logs a reconfiguration but cannot write the new members, and ZooKeeper only logs that error
  (QuorumPeer.setLastSeenQuorumVerifier). After a restart it leads again with a quorum of the old members, who stay
  the members.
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
timeline:
  - { at: 700ms, crash: zk1, power: lost, restartAfter: 200ms }
  - { when: { event: elected, since: previous }, after: 200ms, failWrites: leader }
  - { at: 1s, crash: minority with leader, afterWrites: 2, restartAfter: 0s }
duration: 1300ms
settling: 6m
