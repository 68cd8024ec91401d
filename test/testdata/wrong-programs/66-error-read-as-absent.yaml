ensemble: { servers: 3 }
clients:
  proxy: { session: 5s, start: 1000ms }
duration: 40s
