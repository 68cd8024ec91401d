name: leader-stays-on-old-port
description: The quorum port of the leader changes. Later a follower restarts.
ensemble: { servers: 3, tickTime: 500ms, reconfigEnabled: true, skipACL: true }
clients:
  operator:
    does:
      - { at: 3s, reconfig: { add: 'server.3=zk3:2999:3888;2181' } }
  alice:
    servers: [zk2]
    start: 9s
    does:
      - { at: 11s, create: /app }
timeline:
  - { at: 7s, crash: zk2, restartAfter: 500ms }
duration: 12s
expect:
  - { answers: ok, client: alice, text: the restarted follower serves again }
