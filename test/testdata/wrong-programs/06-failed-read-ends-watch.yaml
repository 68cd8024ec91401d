ensemble: { servers: 3 }
clients:
  admin: { session: 10s }
  web: { session: 9s }
duration: 80s
