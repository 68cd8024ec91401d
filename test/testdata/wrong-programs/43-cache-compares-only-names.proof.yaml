ensemble: { servers: 3 }
clients:
  a: { session: 4s, start: 1s }
  b: { session: 4s, start: 1s }
  router: { session: 4s, start: 2s }
duration: 90s
timeline:
  - { at: 15s, crash: a, restartAfter: 2s }
  - { at: 16s, pause: router, for: 10s }
