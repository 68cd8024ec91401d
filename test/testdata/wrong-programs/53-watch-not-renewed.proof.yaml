ensemble: { servers: 3 }
clients:
  app: { session: 12s, start: 1000ms }
  admin: { session: 12s, start: 2300ms }
duration: 75s
timeline:
  - { at: 12s, isolate: app, for: 22s }
