name: read-only-server-answers-rw
description: A client reads from the only server that is left.
ensemble: { servers: 3, readOnlyModeEnabled: true, localSessionsEnabled: true, tickTime: 500ms }
clients:
  alice: { servers: [zk1], start: 6s, canBeReadOnly: true }
timeline:
  - { at: 3s, crash: [zk2, zk3] }
duration: 10s
expect:
  - { session: Disconnected, client: alice, times: 0, text: alice stays connected }
