ensemble: { servers: 3 }
clients:
  a: { session: 10s }
  b: { session: 10s }
duration: 50s
timeline:
  - { when: { event: invoked, on: a, with: { operation: set, path: '/usage' }, since: 8s }, hold: [all, a], oneWay: true, until: next }
  - { then: 100ms, disconnect: [a, all] }
