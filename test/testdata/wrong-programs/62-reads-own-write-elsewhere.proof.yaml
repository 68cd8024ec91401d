ensemble: { servers: 3 }
clients:
  gateway: { session: 12s, start: 1000ms }
duration: 45s
timeline:
  - { at: 10s, hold: [leader, zk1], oneWay: true, for: 4s }
  - { at: 18s, hold: [leader, zk2], oneWay: true, for: 4s }
