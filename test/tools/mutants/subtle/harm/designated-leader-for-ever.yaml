name: designated-leader-for-ever
description: The leader is removed from the members. Later its successor crashes.
ensemble: { servers: 4, reconfigEnabled: true, skipACL: true, tickTime: 500ms }
clients:
  operator:
    servers: [zk1]
    start: 2s
    does:
      - { at: 3s, reconfig: { remove: '4' } }
      - { at: 7500ms, create: /app }
timeline:
  - { at: 8s, crash: leader }
duration: 12s
expect:
  - { leader: any, from: 8s, text: the others elect a leader }
