# The leader is alone in a site 45 ms away, and a write from east crosses that link four times.
ensemble: { servers: 3 }
sites:
  east: { servers: [zk1, zk2], clients: [app] }
  west: { servers: [zk3], latency: { east: 45ms } }
firstLeader: west
clients:
  app: { servers: [zk1, zk2], does: [{ every: 300ms, from: 3s, create: /o-, sequential: true }] }
duration: 12s
expect: [{ latency: writes, atMost: 100ms, share: 90% }]
