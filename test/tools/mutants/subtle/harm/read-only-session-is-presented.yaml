name: read-only-session-is-presented
description: A client begins at a read-only server. Then the quorum returns.
ensemble: { servers: 3, readOnlyModeEnabled: true, localSessionsEnabled: true, tickTime: 500ms }
clients:
  alice:
    servers: [zk1]
    start: 6s
    canBeReadOnly: true
    afterExpiry: stop
    does:
      - { at: 13s, create: /app }
timeline:
  - { at: 3s, crash: [zk2, zk3], restartAfter: 5s }
duration: 14s
expect:
  - { answers: ok, client: alice, text: alice writes with the same handle }
