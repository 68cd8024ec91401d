description: >
  zk1 loses its leader during a flush, with another write queued. The next epoch commits that write, and alice reads it.
  zk1 then loses power, zk3 dies, and the write is gone.
ensemble: { servers: 3 }
processes: { boot: 100ms }
znodes: { /a: old, /b: old }
clients:
  alice:
    servers: [zk3]
    session: 40s
    does:
      - { at: 3s, set: /b, data: new }
      - { at: 3100ms, set: /a, data: new }
      - { at: 18s, get: /a }
timeline:
  - { at: 2500ms, crash: zk2, restartAfter: 18s }
  - { at: 2900ms, slowDisk: zk1, fsync: 500ms, for: 1s }
  - { at: 3200ms, disconnect: [zk1, zk3] }
  - { at: 19s, crash: zk3, forGood: true }
  - { at: 19s, crash: zk1, power: lost, lose: all, restartAfter: 1s }
duration: 28s
expect:
  - { answers: CONNECTIONLOSS, to: set, client: alice }
  - { read: /a, data: new, client: alice, at: 18s }
  - { znode: /a, data: new, at: 27s }
