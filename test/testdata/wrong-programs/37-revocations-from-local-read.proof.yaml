ensemble: { servers: 3 }
clients:
  admin: { servers: [zk3], session: 20s, start: 1s }
  a: { servers: [zk1], session: 20s, start: 1s }
  b: { servers: [zk2], session: 20s, start: 1s }
  c: { session: 20s, start: 1s }
duration: 50s
timeline:
  - { at: 10s, hold: [zk1, [zk2, zk3]], for: 6s }
  - { at: 25s, hold: [zk2, [zk1, zk3]], for: 6s }
