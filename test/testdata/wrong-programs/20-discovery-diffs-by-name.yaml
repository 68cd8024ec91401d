ensemble: { servers: 3 }
clients:
  router: { session: 15s }
  a: { session: 4s }
  b: { session: 4s }
duration: 80s
