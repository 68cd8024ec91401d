ensemble: { servers: 3 }
clients:
  api: { session: 20s }
duration: 110s
timeline:
  - { at: 10s, pause: api, for: 26s }
