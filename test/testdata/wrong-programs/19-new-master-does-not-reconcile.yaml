ensemble: { servers: 3 }
clients:
  m1: { session: 10s }
  m2: { session: 10s }
  w1: { session: 5s }
  w2: { session: 5s }
duration: 80s
