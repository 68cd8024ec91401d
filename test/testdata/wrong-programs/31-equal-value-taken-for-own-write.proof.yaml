ensemble: { servers: 3 }
clients:
  a: { session: 10s, start: 1s }
  b: { session: 10s, start: 3s }
duration: 60s
timeline:
  - { when: { event: invoked, on: a, with: { operation: set, path: '/ids' }, since: 10s }, isolate: a, for: 2501ms }
  - { then: 2500ms, disconnect: [a, all] }
