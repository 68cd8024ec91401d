ensemble: { servers: 3 }
clients:
  agent: { session: 4s, start: 1s }
duration: 100s
