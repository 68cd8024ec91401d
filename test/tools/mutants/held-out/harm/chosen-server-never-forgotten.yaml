description: >
  alice begins at the read-only zk1, finds zk2, and takes a lock there. zk1 recovers, and zk2 dies. She tries only zk2,
  and loses her session.
ensemble:
  servers: 3
  tickTime: 500ms
  localSessionsEnabled: true
  localSessionsUpgradingEnabled: true
  readOnlyModeEnabled: true
processes: { boot: 100ms }
clients:
  alice:
    servers: [zk1, zk2]
    canBeReadOnly: true
    start: 8s
    does: [{ at: 18s, create: /lock, ephemeral: true }]
timeline:
  - { at: 2s, partition: [[zk1], [zk2, zk3]], until: 18s }
  - { at: 7s, refuse: zk2, port: client, until: 10s }
  - { at: 30s, crash: zk2, forGood: true }
duration: 50s
expect: [{ znode: /lock, owner: alice, at: 49s }]
