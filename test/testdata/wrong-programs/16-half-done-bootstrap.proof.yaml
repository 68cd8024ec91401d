ensemble: { servers: 3 }
clients:
  store: { session: 10s }
duration: 40s
timeline:
  - { when: { event: invoked, on: store, with: { operation: create, path: '/topic/p2' }, since: 0s }, crash: store, restartAfter: 2s }
