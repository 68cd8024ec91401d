ensemble: { servers: 3 }
clients:
  a: { session: 5s, start: 1s }
  b: { session: 5s, start: 2s }
duration: 80s
