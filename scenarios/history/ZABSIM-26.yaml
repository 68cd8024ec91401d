# yaml-language-server: $schema=../scenario.schema.json
name: zabsim-26
description: >
  No leader is ever elected again, although all servers run. (1) zk3 leads, and proposes itself and the new server zk4 as
  the members. (2) All servers write these members to zoo.cfg.dynamic.next, but only zk4 logs the txn before the three
  voters lose power. (3) The voters restart. FastLeaderElection.getVoteTracker asks for a quorum of the proposed members
  too, so they need the vote of zk4. (4) zk4 has the longest history, so it votes for none of them, and it is no voter,
  so it cannot vote for itself. Releases since 3.5.0 have this defect.
history:
  issue: ZABSIM-26
  title: A joining server that has logged more than all voters blocks every election
  breaks: liveness
  harm: serviceDown
  reproduced: { releases: [3.8.0, 3.9.4] }
ensemble:
  servers: [zk1, zk2, zk3, { name: zk4, joins: true }]
  tickTime: 500ms
  reconfigEnabled: true
  skipACL: true
clients:
  operator:
    servers: [zk3]
    does:
      - { at: 3s, reconfig: { members: 'server.3=zk3:2888:3888;2181,server.4=zk4:2888:3888;2181' } }
timeline:
  - { at: 2900ms, stallDisk: [zk1, zk2, zk3], for: 600ms }
  - { at: 3300ms, crash: [zk1, zk2, zk3], power: lost, lose: all, restartAfter: 500ms }
duration: 4s
settling: 20s
