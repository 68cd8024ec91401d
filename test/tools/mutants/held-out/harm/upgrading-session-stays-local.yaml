description: >
  alice has a local session. She creates an ephemeral znode, and closes the session while its upgrade waits for slow
  disks. The close succeeds, but the znode stays.
ensemble: { servers: 3, localSessionsEnabled: true, localSessionsUpgradingEnabled: true }
processes: { boot: 100ms }
clients:
  alice:
    servers: [zk1]
    session: 30s
    does:
      - { at: 3s, create: /lock, ephemeral: true }
      - { at: 3100ms, close: session }
timeline:
  - { at: 2900ms, slowDisk: all, fsync: 300ms, for: 2s }
duration: 10s
expect: [{ znode: /lock, exists: false, at: 9s }]
