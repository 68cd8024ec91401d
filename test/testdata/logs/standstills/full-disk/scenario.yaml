name: full-disk
ensemble: { servers: 3, tickTime: 200ms, initLimit: 6, syncLimit: 3 }
processes: { boot: 100ms }
supervisor: { restartAfter: 50ms }
clients:
  app: { servers: [zk1], session: 4s, does: [{ at: 0s, create: /a }] }
timeline:
  - { at: 2500ms, fullDisk: zk3 }
  - { at: 2500ms, restart: zk3 }
duration: 6s
expect: [{ answers: ok, client: app, atLeast: 1000 }]
