ensemble: { servers: 3, tickTime: 2s, initLimit: 5, syncLimit: 2 }
clients:
  app: { count: 3, java: Main, args: [wrong, '{n}'], session: 9s }
duration: 60s
timeline:
  - { when: { event: invoked, on: app-1, with: { operation: create, path: '/queue/*' }, since: 15s }, hold: [all, app-1], oneWay: true, until: next }
  - { then: 100ms, disconnect: [app-1, all] }
