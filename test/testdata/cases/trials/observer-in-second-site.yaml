# Two of the three voters are in the site that loses power, and the observer has no vote.
ensemble: { servers: [zk1, zk2, zk3, { name: zk4, role: observer }], tickTime: 1s }
sites:
  east: { servers: [zk1, zk2] }
  west: { servers: [zk3, zk4], clients: [app], latency: { east: 20ms } }
clients:
  app: { session: 20s, does: [{ every: 250ms, from: 2s, set: /state, data: 'v{n}' }] }
znodes: { /state: v0 }
timeline:
  - { at: 6s, crash: east, power: lost, restartAfter: 12s }
duration: 30s
expect: [{ outage: { atMost: 8s } }]
