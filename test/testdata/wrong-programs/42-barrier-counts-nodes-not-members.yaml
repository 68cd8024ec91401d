ensemble: { servers: 3 }
clients:
  a: { session: 14s, start: 1s }
  b: { session: 14s, start: 1s }
  c: { session: 14s, start: 1s }
duration: 60s
