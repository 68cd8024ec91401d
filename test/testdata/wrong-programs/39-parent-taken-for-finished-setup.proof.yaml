ensemble: { servers: 3 }
clients:
  a: { session: 5s, start: 1s }
  b: { session: 5s, start: 4s }
duration: 60s
timeline:
  - { when: { event: invoked, on: a, with: { operation: create, path: '/app/locks' }, since: 0s }, crash: a, restartAfter: 2s }
