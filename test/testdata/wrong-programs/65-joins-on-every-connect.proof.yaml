ensemble: { servers: 3 }
clients:
  member1: { session: 10s, start: 1000ms }
  member2: { session: 10s, start: 2300ms }
duration: 65s
timeline:
  - { at: 12s, disconnect: [member1, all] }
