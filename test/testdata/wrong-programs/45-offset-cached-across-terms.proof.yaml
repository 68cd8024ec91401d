ensemble: { servers: 3 }
clients:
  a: { session: 6s, start: 1s }
  b: { session: 6s, start: 3s }
duration: 100s
timeline:
  - { at: 10s, isolate: a, for: 12s }
  - { at: 40s, crash: b, restartAfter: 15s }
