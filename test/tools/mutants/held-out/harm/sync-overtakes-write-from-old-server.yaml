description: >
  alice writes through zk1 and moves to zk2 while the write waits for slow disks. Her sync and read there overtake the
  write, which is applied afterwards.
ensemble: { servers: 3 }
processes: { boot: 100ms }
znodes: { /a: old }
clients:
  alice:
    servers: [zk1]
    does:
      - { at: 3s, set: /a, data: new }
      - { at: 5500ms, sync: /a }
      - { at: 5500ms, get: /a }
timeline:
  - { at: 2900ms, slowDisk: all, fsync: 3s, for: 2s }
  - { at: 3100ms, updateServerList: alice, servers: [zk2] }
duration: 10s
expect:
  - { read: /a, data: new, client: alice, from: 5s }
  - { answers: CONNECTIONLOSS, to: set, client: alice }
