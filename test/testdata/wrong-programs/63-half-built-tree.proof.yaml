ensemble: { servers: 3 }
clients:
  broker: { session: 20s, start: 1000ms }
duration: 40s
timeline:
  - { when: { event: invoked, on: broker, with: { operation: create, path: '/topic/p1' }, since: 0s }, crash: broker, restartAfter: 2s }
