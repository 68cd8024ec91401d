description: >
  The committed log of zk1 wraps around, and then zk1 gets a SNAP without a restart. From then on it takes new txns for
  holes, and leaves its leader again and again.
ensemble: { servers: 3, tickTime: 500ms, snapshotSizeFactor: -1, constants: { committedLog: 10 } }
clients:
  alice:
    servers: [zk3]
    does:
      - { every: 50ms, from: 2s, times: 12, create: '/a-{n}' }
      - { every: 50ms, from: 4s, times: 20, create: '/b-{n}' }
  bob:
    servers: [zk1]
    start: 11s
    does: [{ every: 200ms, from: 12s, times: 20, create: '/c-{n}' }]
timeline:
  - { at: 3s, isolate: zk1, until: 7s }
duration: 18s
settling: 10s
expect: [{ answers: ok, client: bob, to: create, times: 20 }]
