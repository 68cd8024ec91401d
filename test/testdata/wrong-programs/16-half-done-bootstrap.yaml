ensemble: { servers: 3 }
clients:
  store: { session: 10s }
duration: 40s
