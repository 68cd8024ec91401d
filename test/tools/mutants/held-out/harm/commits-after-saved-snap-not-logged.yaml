description: >
  zk1 gets a SNAP during writes, and does not log those that are committed before UPTODATE. It later acknowledges a write
  that zk2 misses. The leader dies and zk1 restarts. Its replay ends at the hole, and the write is lost.
ensemble: { servers: 3, tickTime: 500ms, snapshotSizeFactor: -1, constants: { committedLog: 5 } }
processes: { boot: 100ms }
znodes: { /a: old }
clients:
  alice:
    servers: [zk3]
    does:
      - { every: 20ms, from: 2500ms, until: 5500ms, set: /a, data: '{n}' }
      - { at: 7s, create: /write }
timeline:
  - { at: 2s, crash: zk1, until: 4s }
  - { at: 3s, link: [zk1, zk3], latency: 30ms }
  - { at: 6500ms, crash: zk2, until: 8s }
  - { at: 7400ms, crash: zk3, forGood: true }
  - { at: 7400ms, crash: zk1, until: 8s }
duration: 12s
settling: 20s
expect: [{ znode: /write, exists: true }]
