# yaml-language-server: $schema=../scenario.schema.json
name: zabsim-20
history:
  issue: ZABSIM-20
  title: Servers ignore the later election round of a new voter
  breaks: liveness
  harm: serviceDown
  reproduced: { releases: [3.8.0] }
description: >
  An election never ends. (1) An operator replaces zk2 by zk4. The leader zk3 proposes the new members, and is
  lost for good. zk1 and zk2 crash and start again, so they begin with election round 1. (2) zk4 is in a later
  round. It may not propose itself before the new members are committed, so its vote names nobody. (3) The
  next leader needs the votes of zk1 and zk4, as a quorum of the new members. But zk1 and zk2 ignore a vote
  that names nobody, and do not join the later round, and zk4 ignores votes of an earlier round. Releases
  3.5.4 and newer have this defect.
ensemble:
  servers: [zk1, zk2, zk3, { name: zk4, joins: true }]
  tickTime: 500ms
  reconfigEnabled: true
  skipACL: true
clients:
  operator:
    servers: [zk3]
    start: 5s
    does:
      - { at: 6s, reconfig: { add: 'server.4=zk4:2888:3888;2181', remove: '2' } }
timeline:
  # Real servers count their rounds anew after the first election, so they need a second one.
  - { at: 2s, crash: [zk1, zk2], restartAfter: 1s }
  - { at: 6s, hold: [[zk1, zk2, zk4], zk3], oneWay: true, until: next }
  - { at: 6300ms, crash: zk3, forGood: true }
  - { then: 0s, crash: [zk1, zk2], restartAfter: 500ms }
duration: 10s
settling: 10s
