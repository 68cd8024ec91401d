ensemble: { servers: 3 }
clients:
  a: { session: 18s, start: 1s }
  b: { session: 18s, start: 2s }
duration: 110s
