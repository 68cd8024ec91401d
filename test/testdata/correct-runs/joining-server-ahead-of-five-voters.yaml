name: joining-server-ahead-of-five-voters
description: >
  The voters log a reconfiguration that needs zk6. Their disks stall, so only zk6 logs the writes behind it, and they lose
  power. zk6 leads, and has to go on committing although it had no address among the old members.
generated: true
ensemble:
  servers: [zk1, zk2, zk3, zk4, zk5, { name: zk6, joins: true }]
  tickTime: 200ms
  reconfigEnabled: true
  skipACL: true
clients:
  operator:
    does:
      - { at: 2s, reconfig: { members: 'server.1=zk1:2888:3888;2181,server.6=zk6:2888:3888;2181' } }
  alice:
    does:
      - { every: 5ms, from: 1900ms, until: 2200ms, set: /, data: '{n}' }
      - { every: 200ms, get: /zookeeper/config, watch: true }
timeline:
  - { at: 1999ms, hold: [zk6, all], oneWay: true, for: 300ms }
  - { when: { event: configurationWritten, since: 2s }, after: 8ms, stallDisk: [zk1, zk2, zk3, zk4, zk5], for: 300ms }
  - { then: 100ms, crash: [zk1, zk2, zk3, zk4, zk5], power: lost, lose: all, restartAfter: 200ms }
duration: 5s
