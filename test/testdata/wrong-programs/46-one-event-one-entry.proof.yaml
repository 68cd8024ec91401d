ensemble: { servers: 3 }
clients:
  writer: { session: 16s, start: 1s }
  replica: { session: 16s, start: 1s }
duration: 60s
timeline:
  - { at: 15s, pause: replica, for: 7s }
