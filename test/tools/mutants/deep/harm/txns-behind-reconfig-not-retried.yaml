description: >
  The votes of zk1 and zk2 go to zk4 and zk5. The new members acknowledge two writes while the reconfiguration still
  waits for an old member. Only the first write is committed, and nothing after it.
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
  alice:
    servers: [zk3]
    does:
      - { at: 3100ms, create: /first }
      - { at: 3200ms, create: /second }
timeline:
  - { at: 2900ms, crash: zk1, forGood: true }
  - { at: 2900ms, slowDisk: zk2, fsync: 500ms }
  - { when: { event: reconfigured, on: zk3, since: 3s }, crash: zk2, forGood: true }
duration: 6s
settling: 10s
