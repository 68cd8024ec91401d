description: >
  alice watches /leader, and loses her connection. bob deletes the znode and creates it again. She reconnects, and gets
  no event.
ensemble: { servers: 3 }
znodes: { /leader: old }
clients:
  alice: { session: 20s, does: [{ at: 2s, get: /leader, watch: true }] }
  bob: { does: [{ at: 4s, delete: /leader }, { at: 4500ms, create: /leader, data: new }] }
timeline:
  - { at: 3s, isolate: alice, until: 6s }
  - { at: 3s, disconnect: [alice, all] }
duration: 16s
expect: [{ watch: NodeDataChanged, path: /leader, client: alice }]
