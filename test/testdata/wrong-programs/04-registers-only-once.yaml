ensemble: { servers: 3 }
clients:
  api: { session: 20s }
duration: 110s
