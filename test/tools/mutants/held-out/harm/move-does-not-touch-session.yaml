description: >
  alice loses her connection, and gets a new one late in her session timeout. The leader accepts the session, and
  expires it before her first ping.
ensemble: { servers: 3, tickTime: 500ms }
clients:
  alice: { session: 9s, does: [{ at: 3s, create: /lock, ephemeral: true }] }
timeline:
  - { at: 3100ms, refuse: all, port: client, until: 10s }
  - { at: 3100ms, disconnect: [alice, all] }
duration: 18s
expect: [{ znode: /lock, owner: alice, at: 17s }]
