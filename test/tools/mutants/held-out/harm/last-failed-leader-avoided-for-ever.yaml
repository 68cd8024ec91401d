description: >
  zk1 is dead. The leader zk3 restarts three times in a short time. zk2 needs it for a quorum, but never takes its vote again.
ensemble: { servers: 3, tickTime: 500ms }
processes: { boot: 100ms }
timeline:
  - { at: 2s, crash: zk1, forGood: true }
  - { at: 3s, restart: zk3 }
  - { at: 5s, restart: zk3 }
  - { at: 7s, restart: zk3 }
duration: 25s
settling: 20s
expect: [{ leader: any, from: 7s }]
