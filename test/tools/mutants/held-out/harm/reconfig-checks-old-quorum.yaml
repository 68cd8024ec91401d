name: reconfig-checks-old-quorum
description: While one follower is down, an operator tries to remove the other one.
ensemble: { servers: 3, tickTime: 500ms, reconfigEnabled: true, skipACL: true }
clients:
  operator:
    servers: [zk3]
    does:
      - { at: 4s, reconfig: { remove: '2' } }
      - { at: 5s, create: /app }
timeline:
  - { at: 3s, crash: zk1 }
duration: 7s
expect:
  - { answers: NEWCONFIGNOQUORUM, text: the reconfiguration is refused }
  - { answers: ok, to: create, text: writes go on }
