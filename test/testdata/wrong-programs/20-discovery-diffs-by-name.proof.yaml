ensemble: { servers: 3 }
clients:
  router: { session: 15s }
  a: { session: 4s }
  b: { session: 4s }
duration: 80s
timeline:
  - { at: 10s, crash: a, restartAfter: 1s }
  - { at: 11s, pause: router, for: 8s }
