ensemble: { servers: 3 }
clients:
  balancer: { session: 6s, start: 1s }
duration: 60s
