ensemble: { servers: 3 }
clients:
  producer: { session: 8s, start: 1s }
  a: { session: 8s, start: 1s }
  b: { session: 8s, start: 2s }
duration: 50s
