ensemble: { servers: 3 }
clients:
  job: { session: 10s, start: 1s }
duration: 45s
