ensemble: { servers: 3 }
clients:
  admin: { session: 7s, start: 1s }
  shop: { session: 7s, start: 6s }
duration: 90s
timeline:
  - { at: 5s, crash: [zk1, zk2], restartAfter: 9s }
