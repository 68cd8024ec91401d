ensemble: { servers: 3 }
clients:
  api: { session: 15s, start: 1s }
duration: 90s
