ensemble: { servers: 3 }
clients:
  a: { session: 6s }
  b: { session: 6s }
duration: 70s
timeline:
  - { at: 10s, crash: a, restartAfter: 1s }
