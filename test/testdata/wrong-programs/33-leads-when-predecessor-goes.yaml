ensemble: { servers: 3 }
clients:
  a: { session: 6s, start: 1s }
  b: { session: 6s, start: 2s }
  c: { session: 6s, start: 3s }
duration: 60s
