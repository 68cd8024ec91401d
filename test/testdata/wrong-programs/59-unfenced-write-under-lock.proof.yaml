ensemble: { servers: 3 }
clients:
  biller1: { session: 4s, start: 1000ms }
  biller2: { session: 4s, start: 2300ms }
duration: 50s
timeline:
  - { when: { event: invoked, on: biller1, with: { operation: get, path: '*' }, since: 10s }, after: 300ms, pause: biller1, for: 10s }
