ensemble: { servers: 3 }
clients:
  node1: { session: 6s, start: 1000ms }
  node2: { session: 6s, start: 2300ms }
duration: 60s
