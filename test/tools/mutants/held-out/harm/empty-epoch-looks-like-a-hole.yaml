description: >
  zk3 leads an epoch without a write, and takes a snapshot when it leads again. It commits a write with zk2. After a
  restart it drops this write, and leads zk1, which never had it.
ensemble: { servers: 3, tickTime: 500ms }
processes: { boot: 100ms }
clients:
  alice: { start: 6s, servers: [zk3], does: [{ at: 7s, create: /app }] }
timeline:
  - { at: 2s, crash: zk1 }
  - { at: 2s, crash: zk2, restartAfter: 2s }
  - { at: 8s, crash: zk2 }
  - { at: 8s, crash: zk3, restartAfter: 1s }
  - { at: 9s, restart: zk1 }
duration: 14s
settling: 10s
expect: [{ znode: /app, exists: true, at: 14s }]
