ensemble: { servers: 3, tickTime: 2s, initLimit: 5, syncLimit: 2 }
clients:
  app: { count: 2, java: Main, args: [wrong, '{n}'], session: 8s }
duration: 60s
timeline:
  - { when: { event: invoked, on: app-1, with: { operation: set, path: '/ids' }, since: 15s }, hold: [app-1, all], oneWay: true, until: next }
  - { then: 2s, disconnect: [app-1, all] }
