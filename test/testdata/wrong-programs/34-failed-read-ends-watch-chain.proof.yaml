ensemble: { servers: 3 }
clients:
  admin: { session: 12s, start: 1s }
  app: { session: 12s, start: 1s }
duration: 90s
timeline:
  - { when: { event: invoked, on: app, with: { operation: get, path: '/config' }, since: 10s }, isolate: app, for: 201ms }
  - { then: 200ms, disconnect: [app, all] }
