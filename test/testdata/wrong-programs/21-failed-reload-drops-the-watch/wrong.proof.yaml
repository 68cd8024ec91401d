ensemble: { servers: 3, tickTime: 2s, initLimit: 5, syncLimit: 2 }
clients:
  app: { count: 2, java: Main, args: [wrong, '{n}'], session: 10s }
duration: 90s
timeline:
  - { when: { event: invoked, on: app-1, with: { operation: get, path: '/config' }, since: 15s }, hold: [all, app-1], oneWay: true, until: next }
  - { then: 100ms, disconnect: [app-1, all] }
