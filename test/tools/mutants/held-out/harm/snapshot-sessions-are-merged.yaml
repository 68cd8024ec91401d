description: >
  bob's session is closed while he and zk2 are cut off. zk2 catches up with a SNAP, and later leads without a restart.
  It accepts the closed session again.
ensemble:
  {
    servers: 3,
    tickTime: 500ms,
    maxSessionTimeout: 40s,
    snapshotSizeFactor: -1,
    constants: { committedLog: 3 },
  }
clients:
  alice:
    servers: [zk3]
    does: [{ every: 100ms, from: 5s, times: 10, create: '/n-{n}' }]
  bob:
    session: 30s
    servers: [zk1]
    afterExpiry: stop
    does: [{ at: 2s, create: /lock, ephemeral: true }]
timeline:
  - { at: 3s, isolate: zk2, until: 7s }
  - { at: 3s, isolate: bob, until: 13s }
  - { at: 4s, expire: bob }
  - { at: 11s, crash: zk3 }
duration: 22s
settling: 10s
expect:
  - { session: SyncConnected, client: bob, from: 5s, times: 0 }
  - { session: Expired, client: bob, heard: true }
