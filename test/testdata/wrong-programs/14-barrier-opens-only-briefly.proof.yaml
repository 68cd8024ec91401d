ensemble: { servers: 3 }
clients:
  boss: { session: 16s }
  a: { session: 16s }
  b: { session: 16s }
duration: 90s
timeline:
  - { when: { event: invoked, on: a, with: { operation: create, path: '/arrived-a/*' }, since: 8s }, after: 50ms, isolate: a, for: 8s }
