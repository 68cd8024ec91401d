description: >
  zk1 logs a write that the slow disks of the others have not logged yet. It reconnects, is truncated, and never gets
  that write again.
ensemble: { servers: 3, tickTime: 1s }
processes: { boot: 100ms }
clients:
  alice: { servers: [zk3], does: [{ at: 3s, create: /first }, { at: 7s, create: /second }] }
timeline:
  - { at: 2900ms, stallDisk: [zk2, zk3], until: 5s }
  - { at: 3100ms, disconnect: [zk1, zk3] }
duration: 10s
settling: 20s
expect: [{ znode: /first, exists: true, at: 10s }]
