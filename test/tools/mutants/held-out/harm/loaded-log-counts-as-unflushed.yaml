description: >
  zk2 and zk3 commit a write. zk2 restarts, and its first flush fails, so it forgets its log. zk3 dies, and zk2 leads zk1
  without the write.
ensemble: { servers: 3, tickTime: 500ms }
processes: { boot: 100ms }
clients:
  alice:
    servers: [zk3]
    does: [{ at: 3s, create: /app }, { at: 8s, create: /later }]
timeline:
  - { at: 2s, crash: zk1 }
  - { at: 4s, crash: zk2, restartAfter: 500ms }
  - { at: 7900ms, failWrites: zk2, until: 8500ms }
  - { when: { event: writeFailed, on: zk2 }, crash: zk3 }
  - { at: 9s, restart: zk1 }
duration: 14s
settling: 10s
expect: [{ znode: /app, exists: true, at: 14s }]
