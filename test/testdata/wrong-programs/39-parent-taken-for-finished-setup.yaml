ensemble: { servers: 3 }
clients:
  a: { session: 5s, start: 1s }
  b: { session: 5s, start: 4s }
duration: 60s
