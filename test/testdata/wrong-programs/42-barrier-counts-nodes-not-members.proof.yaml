ensemble: { servers: 3 }
clients:
  a: { session: 14s, start: 1s }
  b: { session: 14s, start: 1s }
  c: { session: 14s, start: 1s }
duration: 60s
timeline:
  - { at: 12s, crash: a, restartAfter: 1s }
