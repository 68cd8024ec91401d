ensemble: { servers: 3 }
clients:
  checkout: { session: 14s }
duration: 50s
