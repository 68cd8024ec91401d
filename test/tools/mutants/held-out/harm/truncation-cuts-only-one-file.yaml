description: >
  zk3 is cut off, and logs writes that nobody else gets. Its log begins a new file among them. After the TRUNC it still
  serves the first of them.
ensemble: { servers: 3, tickTime: 500ms, snapCount: 6, maxSessionTimeout: 40s }
clients:
  alice:
    servers: [zk3]
    session: 40s
    does:
      - { at: 2s, create: /app }
      - { every: 10ms, from: 3100ms, times: 6, create: '/stray-{n}' }
timeline:
  - { at: 3s, partition: [[zk3, alice], rest], until: 8s }
duration: 14s
settling: 10s
expect:
  - { event: truncated, on: zk3 }
  - { znode: /stray-1, exists: false, at: 14s }
