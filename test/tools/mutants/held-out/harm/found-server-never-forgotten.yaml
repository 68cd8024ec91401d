name: found-server-never-forgotten
description: >-
  A client moves from a read-only server to a read-write one. That one crashes after the first has recovered.
ensemble: { servers: 3, tickTime: 500ms, readOnlyModeEnabled: true, localSessionsEnabled: true }
clients:
  alice:
    servers: [zk1, zk2]
    canBeReadOnly: true
    start: 4s
    does:
      - { every: 500ms, from: 5s, exists: / }
timeline:
  - { at: 0s, partition: [[zk1], [zk2, zk3]], until: 9s }
  - { at: 3s, refuse: zk2, port: client, until: 5s }
  - { at: 12s, crash: zk2 }
duration: 18s
expect:
  - { session: ConnectedReadOnly, until: 6s }
  - { answers: ok, from: 13s, text: the client moves on to the server that is up }
