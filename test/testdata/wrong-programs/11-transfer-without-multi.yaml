ensemble: { servers: 3 }
clients:
  balancer: { session: 7s }
duration: 45s
