name: trunc-cuts-only-newest-file
description: >-
  A leader without followers logs txns into several files. It comes back as a follower and gets a TRUNC.
ensemble: { servers: 3, tickTime: 500ms, preAllocSize: 1KiB, txnLogSizeLimit: 8KiB }
clients:
  alice:
    servers: [zk3]
    does:
      - { at: 2800ms, create: /kept }
      - { every: 20ms, from: 3050ms, times: 4, create: '/lost{n}', size: 3KiB }
timeline:
  - { at: 3s, crash: [zk1, zk2], restartAfter: 1s }
  - { at: 3200ms, crash: zk3, restartAfter: 3s }
duration: 8s
settling: 20s
expect:
  - { znode: /lost1, exists: false, text: no server has the write that was never committed }
