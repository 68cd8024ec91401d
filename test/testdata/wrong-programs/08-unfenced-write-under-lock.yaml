ensemble: { servers: 3 }
clients:
  a: { session: 4s }
  b: { session: 4s }
duration: 50s
