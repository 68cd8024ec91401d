ensemble: { servers: 3 }
clients:
  a: { session: 4s }
  b: { session: 4s }
duration: 50s
timeline:
  - { when: { event: invoked, on: a, with: { operation: get, path: '/invoice' }, since: 8s }, after: 200ms, pause: a, for: 10s }
