description: >
  alice watches a znode that only she may read. It changes while she has no connection. She never gets the event.
ensemble: { servers: 3 }
clients:
  alice:
    does:
      - { at: 1500ms, auth: 'alice:secret' }
      - { at: 2s, create: /vault, acl: ['auth::cdrwa', 'world:anyone:w'] }
      - { at: 2500ms, get: /vault, watch: true }
  bob: { does: [{ at: 3010ms, set: /vault, data: new }] }
timeline:
  - { at: 2900ms, link: [alice, all], bandwidth: 10KiB/s }
  - { at: 3s, disconnect: [alice, all] }
duration: 8s
expect: [{ watch: NodeDataChanged, path: /vault, client: alice }]
