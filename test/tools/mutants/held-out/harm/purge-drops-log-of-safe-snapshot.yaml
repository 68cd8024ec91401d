description: >
  The servers write several snapshots without an fsync, and autopurge runs. A power failure destroys these snapshots,
  and the log no longer reaches back to the one that is left.
ensemble: { servers: 3, tickTime: 500ms, snapCount: 6, purgeInterval: 5s }
clients:
  alice:
    does:
      - { at: 2s, create: /app }
      - { every: 50ms, from: 2100ms, times: 40, set: /app, data: '{n}' }
timeline:
  - { at: 7s, crash: [zk1, zk2], power: lost, lose: all, restartAfter: 1s }
  - { at: 7s, crash: zk3 }
duration: 14s
settling: 10s
expect: [{ znode: /app, data: '40', at: 14s }]
