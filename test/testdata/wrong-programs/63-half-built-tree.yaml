ensemble: { servers: 3 }
clients:
  broker: { session: 20s, start: 1000ms }
duration: 40s
