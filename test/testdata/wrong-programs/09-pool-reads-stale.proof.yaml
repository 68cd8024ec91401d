ensemble: { servers: 3 }
clients:
  shop: { session: 15s }
duration: 50s
timeline:
  - { at: 8s, hold: [zk1, [zk2, zk3]], for: 4s }
  - { at: 18s, hold: [zk2, [zk1, zk3]], for: 4s }
