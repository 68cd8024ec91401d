# The link between app and its only server loses packets. The slow disk of one follower doesn't matter.
ensemble: { servers: 3 }
clients:
  app: { session: 30s, servers: [zk1], does: [{ every: 300ms, from: 2s, create: /p-, sequential: true }] }
timeline:
  - { at: 4s, slowDisk: zk2, fsync: 400ms, for: 10s }
  - { at: 5s, link: [app, zk1], loss: 35%, for: 8s }
duration: 20s
expect: [{ latency: writes, atMost: 300ms, share: 95% }]
