ensemble: { servers: 3 }
clients:
  a: { session: 8s, start: 1s }
  b: { session: 8s, start: 2s }
duration: 70s
