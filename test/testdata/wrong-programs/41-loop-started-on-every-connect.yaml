ensemble: { servers: 3 }
clients:
  crawler: { session: 9s, start: 1s }
duration: 40s
