description: >
  zk4 and zk5 lag behind while a write and the reconfiguration that gives them the majority are proposed. The old members
  commit both alone. After the leader dies, zk4 and zk5 learn the new members from a vote, and elect a leader that lacks the write.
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
      - { at: 3s, create: /write }
      - {
          at: 3100ms,
          reconfig: { add: 'server.4=zk4:2888:3888;2181,server.5=zk5:2888:3888;2181', remove: '1,2' },
        }
timeline:
  - { at: 2900ms, partition: [[zk3], [zk4, zk5]], until: 12s }
  - { at: 3500ms, crash: zk3, until: 12s }
duration: 20s
settling: 20s
expect: [{ promise: nothing-committed-lost, is: kept }, { znode: /write, exists: true }]
