name: joining-server-leads
description: >
  One voter has logged a reconfiguration and the other has not. The joining server has logged a later txn too. It has
  to lead, and the voter without the reconfiguration has to learn of it from the votes.
generated: true
ensemble:
  servers:
    - zk1
    - zk2
    - { name: zk3, joins: true }
  reconfigEnabled: true
  localSessionsEnabled: true
  skipACL: true
processes:
  boot: { uniform: [50ms, 150ms] }
clients:
  operator:
    session: 40s
    does:
      - { at: 500ms, reconfig: { members: 'server.2=zk2:2888:3888;2181,server.3=zk3:2888:3888;2181' } }
timeline:
  - { when: { event: newLeaderSent }, after: 20ms, fullDisk: zk2 }
  - { at: 600ms, crash: majority, restartAfter: 5500ms }
duration: 700ms
settling: 6m
