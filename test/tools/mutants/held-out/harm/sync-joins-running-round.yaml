description: >
  The answers to the PINGs for alice's sync are delayed. The followers elect another leader, and bob writes. Then carol
  syncs at the old leader, the old answers arrive, and she reads old data.
ensemble: { servers: 3, tickTime: 2s }
processes: { boot: 100ms }
znodes: { /a: old }
clients:
  alice: { servers: [zk3], session: 30s, does: [{ at: 3s, sync: /a }] }
  bob: { servers: [zk2], start: 5s, does: [{ at: 5500ms, set: /a, data: new }] }
  carol:
    {
      servers: [zk3],
      session: 30s,
      does: [{ at: 6s, sync: /a }, { at: 6s, get: /a }, { at: 18s, sync: /a }, { at: 18s, get: /a }],
    }
timeline:
  - { at: 2990ms, hold: [[zk1, zk2], zk3], oneWay: true, until: 6500ms }
  - { at: 3100ms, restart: [zk1, zk2] }
duration: 20s
expect: [{ read: /a, data: new, client: carol, from: 6s }]
