name: hung-leader
ensemble: { servers: 3, tickTime: 200ms, initLimit: 6, syncLimit: 3 }
processes: { boot: 100ms }
clients:
  app: { servers: [zk1], session: 4s, does: [{ at: 0s, create: /a }] }
timeline:
  - { at: 2500ms, stallDisk: zk2 }
  - { at: 2600ms, crash: zk3, restartAfter: 700ms }
duration: 12s
expect: [{ answers: ok, client: app, atLeast: 1000 }]
