ensemble: { servers: 3 }
clients:
  admin: { session: 12s, start: 1s }
  app: { session: 12s, start: 1s }
duration: 90s
