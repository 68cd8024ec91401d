ensemble: { servers: 3 }
clients:
  crawler: { session: 9s, start: 1s }
duration: 40s
timeline:
  - { at: 12s, disconnect: [crawler, all] }
