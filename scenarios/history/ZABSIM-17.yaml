# yaml-language-server: $schema=../scenario.schema.json
name: zabsim-17
history:
  issue: ZABSIM-17
  title: Old and new members accept the same epoch from two leaders
  breaks: one-leader-per-epoch
  harm: none
  reproduced: { releases: [3.8.0] }
description: >
  During a reconfiguration, two leaders have the same epoch. (1) An operator replaces zk2 by zk4. The leader zk3 commits
  the new members, and crashes before it can tell anybody. (2) zk1, zk2 and zk4 elect zk2. Then zk1 and zk2 lose their
  connections to the others. They are a quorum of the old members, which is enough to accept epoch 2. (3) zk3 starts again
  and tells zk4 who the members are. Both are a quorum of the new members, and accept epoch 2 from zk4. zk2 is not
  established, because that needs a quorum of the new members too, but zk1 has entered its epoch. Releases 3.5.0 and newer
  have this defect.
ensemble:
  servers: [zk1, zk2, zk3, { name: zk4, joins: true }]
  tickTime: 500ms
  reconfigEnabled: true
  skipACL: true
processes:
  boot: 100ms
clients:
  operator:
    servers: [zk3]
    does:
      - { at: 3s, reconfig: { add: 'server.4=zk4:2888:3888;2181', remove: '2' } }
timeline:
  - { when: { event: reconfigured, on: zk3, since: 3s }, crash: zk3 }
  - { when: { event: elected, on: zk2, since: 3s }, partition: [[zk1, zk2], [zk3, zk4]], for: 3s }
  - { when: { event: elected, on: zk2, since: 3s }, restart: zk3 }
duration: 10s
