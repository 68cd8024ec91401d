ensemble: { servers: 3 }
clients:
  api1: { session: 16s, start: 1000ms }
  api2: { session: 16s, start: 2300ms }
duration: 80s
