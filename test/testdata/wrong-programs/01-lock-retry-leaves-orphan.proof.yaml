ensemble: { servers: 3 }
clients:
  a: { session: 8s }
  b: { session: 8s }
duration: 90s
timeline:
  - { when: { event: invoked, on: a, with: { operation: create, path: '/lock/*' }, since: 8s }, hold: [all, a], oneWay: true, until: next }
  - { then: 100ms, disconnect: [a, all] }
