ensemble: { servers: 3 }
clients:
  m1: { session: 8s, start: 2s }
  m2: { session: 8s, start: 3s }
  w1: { session: 8s, start: 1s }
  w2: { session: 8s, start: 1s }
duration: 100s
