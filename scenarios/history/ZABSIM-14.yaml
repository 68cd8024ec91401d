# yaml-language-server: $schema=../scenario.schema.json
name: zabsim-14
history:
  issue: ZABSIM-14
  title: New members are a quorum before they are committed
  breaks: one-leader-per-epoch
  harm: dataLost
  reproduced: { releases: [3.8.0] }
  report: scenarios/history/README.md#zabsim-14
description: >
  After a reconfiguration that was never committed, there are two leaders. (1) zk1 and zk2 do not hear the leader zk3 any
  more. An operator replaces them by zk4 and zk5, so zk3 proposes the new members. It needs zk1 or zk2 to commit them. (2)
  zk4 and zk5 lose their connections to the leader and connect again. They get the proposed members with NEWLEADER, and
  apply them at once. (3) zk3 crashes, and the old members cannot reach the new ones. zk1 and zk2 are a quorum of the old
  members, and zk4 and zk5 are one of the new members. Both elect a leader, and clients of the one do not see what clients
  of the other write. All releases that can be reconfigured have this defect, from 3.5.0 on.
ensemble:
  servers: [zk1, zk2, zk3, { name: zk4, joins: true }, { name: zk5, joins: true }]
  tickTime: 500ms
  reconfigEnabled: true
  skipACL: true
processes: { boot: 100ms }
clients:
  operator:
    servers: [zk3]
    does:
      - at: 3100ms
        reconfig:
          { members: 'server.3=zk3:2888:3888;2181,server.4=zk4:2888:3888;2181,server.5=zk5:2888:3888;2181' }
timeline:
  - { at: 3s, partition: [[zk3], [zk1, zk2]], for: 3s }
  - { at: 3200ms, disconnect: [zk3, zk4] }
  - { at: 3230ms, disconnect: [zk3, zk5] }
  - { at: 4500ms, crash: zk3, restartAfter: 4s }
  - { at: 4500ms, partition: [[zk1, zk2], [zk4, zk5]], for: 3s }
duration: 8s
settling: 10s
