ensemble: { servers: 3 }
clients:
  a: { session: 10s, start: 1s }
  b: { session: 10s, start: 3s }
duration: 60s
