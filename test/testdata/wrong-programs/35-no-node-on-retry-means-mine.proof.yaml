ensemble: { servers: 3 }
clients:
  producer: { session: 8s, start: 1s }
  a: { session: 8s, start: 1s }
  b: { session: 8s, start: 2s }
duration: 50s
timeline:
  - { when: { event: invoked, on: a, with: { operation: delete, path: '/mail/*' }, since: 10s }, isolate: a, for: 2001ms }
  - { then: 2000ms, disconnect: [a, all] }
