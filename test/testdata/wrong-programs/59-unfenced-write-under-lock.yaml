ensemble: { servers: 3 }
clients:
  biller1: { session: 4s, start: 1000ms }
  biller2: { session: 4s, start: 2300ms }
duration: 50s
