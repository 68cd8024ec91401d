ensemble: { servers: 3 }
clients:
  admin: { session: 7s, start: 1s }
  shop: { session: 7s, start: 6s }
duration: 90s
