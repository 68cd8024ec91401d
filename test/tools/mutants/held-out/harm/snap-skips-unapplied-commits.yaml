name: snap-skips-unapplied-commits
description: Observers get snapshots from a busy leader whose threads are slow.
ensemble:
  servers: 3
  observers: 6
  tickTime: 500ms
  snapshotSizeFactor: -1
  constants: { committedLog: 5, snapshotNodes: 1000 }
processes: { stage: { exponential: { mean: 10ms, min: 1ms } } }
clients:
  alice:
    servers: [zk3]
    start: 2s
    does:
      - { at: 3s, create: /app }
      - { every: 10ms, from: 3100ms, times: 200, create: '/app/{n}' }
timeline:
  - { at: 3s, crash: observers, restartAfter: 500ms }
duration: 6s
expect:
  - { znode: /app, children: 200, text: every server has all znodes }
