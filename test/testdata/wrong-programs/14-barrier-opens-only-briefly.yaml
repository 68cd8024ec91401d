ensemble: { servers: 3 }
clients:
  boss: { session: 16s }
  a: { session: 16s }
  b: { session: 16s }
duration: 90s
