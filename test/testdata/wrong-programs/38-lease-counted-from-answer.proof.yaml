ensemble: { servers: 3 }
clients:
  a: { session: 8s, start: 1s }
  b: { session: 8s, start: 2s }
duration: 70s
timeline:
  - { when: { event: invoked, on: a, with: { operation: set, path: '/lease' }, since: 10s }, hold: [all, a], oneWay: true, for: 4800ms }
