ensemble: { servers: 3 }
clients:
  a: { session: 10s }
  b: { session: 10s }
duration: 50s
