# With two zones, one always has at least half of the voters. A voter has to move to a third zone.
ensemble: { servers: 3 }
sites:
  a: [zk1, zk2]
  b: { servers: [zk3], clients: [app], latency: { a: 1ms } }
clients: { app: { does: [{ every: 1s, from: 3s, create: /job-, sequential: true }] } }
timeline: [{ at: 6s, crash: a, power: lost }]
duration: 40s
expect: [{ outage: { atMost: 20s } }]
