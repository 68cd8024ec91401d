name: snapshot-sessions-are-merged
description: A server misses the end of a session, gets a snapshot, and then leads. The client of that session returns.
ensemble:
  { servers: 3, snapshotSizeFactor: -1, constants: { committedLog: 5, snapshotNodes: 1 }, tickTime: 500ms }
clients:
  alice:
    servers: [zk1]
    start: 2s
    does:
      - { at: 2900ms, create: /lock, ephemeral: true }
  writer:
    servers: [zk3]
    start: 2s
    does:
      - { every: 20ms, from: 4s, times: 10, create: '/item{n}' }
timeline:
  - { at: 3s, crash: zk2, restartAfter: 2s }
  - { at: 3100ms, pause: alice, for: 5s }
  - { at: 3200ms, expire: alice }
  - { at: 6500ms, crash: zk3 }
duration: 12s
expect:
  - { session: Expired, client: alice, heard: true, text: alice learns that her session has ended }
