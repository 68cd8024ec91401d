ensemble: { servers: 3 }
clients:
  agent: { session: 6s }
duration: 100s
