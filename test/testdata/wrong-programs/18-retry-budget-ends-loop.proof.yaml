ensemble: { servers: 3 }
clients:
  agent: { session: 6s }
duration: 100s
timeline:
  - { at: 10s, crash: [zk1, zk2], restartAfter: 35s }
