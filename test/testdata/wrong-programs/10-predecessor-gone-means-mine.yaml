ensemble: { servers: 3 }
clients:
  a: { session: 5s }
  b: { session: 5s }
  c: { session: 5s }
duration: 80s
