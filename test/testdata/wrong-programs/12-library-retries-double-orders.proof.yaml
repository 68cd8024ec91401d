ensemble: { servers: 3 }
clients:
  checkout: { session: 14s }
duration: 50s
timeline:
  - { when: { event: invoked, on: checkout, with: { operation: create, path: '/orders/*' }, since: 8s }, hold: [all, checkout], oneWay: true, until: next }
  - { then: 100ms, disconnect: [checkout, all] }
