ensemble: { servers: 3, tickTime: 2s, initLimit: 5, syncLimit: 2 }
clients:
  app: { count: 2, java: Main, args: [wrong, '{n}'], session: 14s }
duration: 70s
timeline:
  - { when: { event: invoked, on: app-1, with: { operation: set }, since: 15s }, after: 80ms, crash: app-1, restartAfter: 4s }
