ensemble: { servers: 3 }
clients:
  catalog: { session: 8s, start: 1000ms }
duration: 55s
