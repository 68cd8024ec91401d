name: election-port-not-reopened
description: The election port of a follower changes. Later an election needs a new connection to it.
ensemble: { servers: 3, tickTime: 500ms, reconfigEnabled: true, skipACL: true }
clients:
  operator:
    does:
      - { at: 3s, reconfig: { add: 'server.1=zk1:2888:3999;2181' } }
      - { at: 9s, create: /app }
timeline:
  - { at: 4s, crash: zk2, restartAfter: 500ms }
  - { at: 4s, crash: zk3 }
duration: 10s
expect:
  - { answers: ok, to: create, text: two of three servers take writes }
