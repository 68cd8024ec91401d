description: >
  zk3 is deposed and does not know it. Under the new leader, alice sees that /a is gone. She moves to zk3, and reads /a
  again.
ensemble: { servers: 3 }
processes: { boot: 100ms }
znodes: { /a: old }
clients:
  alice:
    servers: [zk1]
    session: 30s
    does:
      - { at: 7s, exists: /a }
      - { every: 500ms, from: 7500ms, get: /a }
  bob: { servers: [zk2], start: 5s, does: [{ at: 6s, delete: /a }] }
timeline:
  - { at: 3s, disconnect: [[zk1, zk2], zk3], told: first }
  - { at: 3s, partition: [[zk3], [zk1, zk2]], until: 12s }
  - { at: 7200ms, updateServerList: alice, servers: [zk3] }
duration: 25s
expect:
  - { answers: NONODE, to: exists, client: alice }
  - { answers: NONODE, to: get, client: alice }
  - { answers: ok, to: get, client: alice, times: 0 }
