ensemble: { servers: 3 }
clients:
  shop: { session: 20s, start: 1000ms }
duration: 50s
