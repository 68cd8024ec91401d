ensemble: { servers: 3 }
clients:
  a: { session: 18s }
  b: { session: 18s }
duration: 100s
