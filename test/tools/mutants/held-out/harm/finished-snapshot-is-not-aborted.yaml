description: >
  A snapshot of zk1 waits for its slow log, and the flush fails. zk1 falls behind and gets a SNAP, which it cannot save
  because the old snapshot still waits. It never serves again.
ensemble:
  { servers: 3, tickTime: 500ms, snapCount: 10, snapshotSizeFactor: -1, constants: { committedLog: 3 } }
clients:
  alice:
    servers: [zk3]
    does: [{ every: 20ms, from: 3s, times: 100, create: '/n-{n}' }]
timeline:
  - { at: 2900ms, slowDisk: zk1, fsync: 300ms, until: 6s }
  - { when: { event: snapshotStarted, on: zk1, since: 3s }, failWrites: zk1, for: 1s }
duration: 20s
settling: 10s
expect: [{ event: serving, on: zk1, from: 4s }]
