ensemble: { servers: 3 }
clients:
  gateway: { session: 12s, start: 1000ms }
duration: 45s
