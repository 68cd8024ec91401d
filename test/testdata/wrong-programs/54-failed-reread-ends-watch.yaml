ensemble: { servers: 3 }
clients:
  app1: { session: 8s, start: 1000ms }
  app2: { session: 8s, start: 2300ms }
  admin: { session: 8s, start: 3600ms }
duration: 65s
