ensemble: { servers: 3 }
clients:
  shop: { session: 15s }
duration: 50s
