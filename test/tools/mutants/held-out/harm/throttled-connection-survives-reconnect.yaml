description: >
  zk1 throttles alice, and has her writes unread. Her connection breaks, which zk1 does not notice. She reconnects and
  writes again. The old writes take effect after the new one.
ensemble: { servers: 3, globalOutstandingLimit: 2 }
processes: { boot: 100ms }
znodes: { /a: first }
clients:
  alice:
    servers: [zk1]
    session: 30s
    does:
      - { every: 10ms, from: 3s, times: 8, set: /a, data: old }
      - { at: 5500ms, set: /a, data: new }
timeline:
  - { at: 2500ms, link: [alice, zk1], latency: 20ms }
  - { at: 2900ms, slowDisk: all, fsync: 3s, for: 1s }
  - { at: 3200ms, disconnect: [alice, zk1], told: first }
duration: 12s
expect: [{ znode: /a, data: new, at: 11s }]
