name: reconfig-drops-weights
description: An operator gives the leader most of the weight. Then both followers crash.
ensemble: { servers: 3, reconfigEnabled: true, skipACL: true, tickTime: 500ms }
clients:
  operator:
    servers: [zk3]
    start: 2s
    does:
      - {
          at: 3s,
          reconfig:
            {
              members: 'server.1=zk1:2888:3888;2181,server.2=zk2:2888:3888;2181,server.3=zk3:2888:3888;2181,group.1=1:2:3,weight.3=5',
            },
        }
      - { at: 6s, create: /app }
timeline:
  - { at: 5s, crash: [zk1, zk2] }
duration: 7s
expect:
  - { answers: ok, to: create, text: the heavy server takes writes alone }
