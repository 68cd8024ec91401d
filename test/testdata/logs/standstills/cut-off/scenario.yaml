name: cut-off
ensemble: { servers: 3, tickTime: 200ms, initLimit: 6, syncLimit: 3 }
processes: { boot: 100ms }
clients:
  app: { servers: [zk1], session: 4s, does: [{ at: 0s, create: /a }] }
timeline:
  - { at: 2500ms, isolate: zk1 }
  - { at: 3500ms, restart: zk1 }
duration: 15s
expect: [{ answers: ok, client: app, atLeast: 1000 }]
