ensemble: { servers: 3 }
clients:
  node1: { session: 7s, start: 1000ms }
  node2: { session: 7s, start: 2300ms }
  node3: { session: 7s, start: 3600ms }
duration: 55s
