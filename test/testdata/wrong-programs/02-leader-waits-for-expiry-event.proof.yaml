ensemble: { servers: 3 }
clients:
  a: { session: 12s }
  b: { session: 12s }
  c: { session: 12s }
duration: 70s
timeline:
  - { at: 10s, isolate: any holder, for: 25s }
