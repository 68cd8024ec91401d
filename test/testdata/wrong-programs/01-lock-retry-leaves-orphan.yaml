ensemble: { servers: 3 }
clients:
  a: { session: 8s }
  b: { session: 8s }
duration: 90s
