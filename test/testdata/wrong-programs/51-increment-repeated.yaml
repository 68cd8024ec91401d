ensemble: { servers: 3 }
clients:
  meter1: { session: 10s, start: 1000ms }
  meter2: { session: 10s, start: 2300ms }
duration: 45s
