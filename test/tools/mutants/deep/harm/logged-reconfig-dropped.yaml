description: >
  zk1 and zk2 acknowledge a reconfiguration that gives their votes to zk4 and zk5, and are cut off before its COMMIT.
  It is their last txn. They forget the new members, and elect a second leader.
ensemble:
  servers: [zk1, zk2, zk3, { name: zk4, joins: true }, { name: zk5, joins: true }]
  tickTime: 500ms
  reconfigEnabled: true
  skipACL: true
clients:
  operator:
    servers: [zk3]
    does:
      - {
          at: 3s,
          reconfig: { add: 'server.4=zk4:2888:3888;2181,server.5=zk5:2888:3888;2181', remove: '1,2' },
        }
      - { at: 8s, create: /new-side }
  alice:
    servers: [zk1, zk2]
    start: 7s
    does: [{ at: 9s, create: /old-side }]
timeline:
  - { when: { event: committed, since: 3s }, partition: [[zk1, zk2], [zk3, zk4, zk5]] }
duration: 12s
settling: 10s
