ensemble: { servers: 3 }
clients:
  writer: { session: 8s }
  cache: { session: 12s }
duration: 60s
