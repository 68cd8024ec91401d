# Twelve pollers read a large znode from zk1, which has a quarter of a core. app uses only zk1 too.
ensemble: { servers: 3 }
cpu: { cores: 0.25 }
znodes: { /big: '', /flag: 'on' }
clients:
  admin: { servers: [zk3], does: [{ at: 2s, set: /big, size: 200KiB }] }
  poller: { count: 12, servers: [zk1], does: [{ backToBack: 8, from: 4s, until: 6s, get: /big }] }
  app: { servers: [zk1], does: [{ every: 200ms, from: 3s, get: /flag }] }
duration: 8s
expect: [{ latency: reads, client: app, atMost: 20ms }]
