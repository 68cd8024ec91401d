ensemble: { servers: 3, tickTime: 2s, initLimit: 5, syncLimit: 2 }
clients:
  app: { count: 2, java: Main, args: [wrong, '{n}'], session: 5s }
duration: 80s
timeline:
  - { when: { event: fakeCalled, on: app-1, with: { method: Account.balance }, since: 12s }, after: 500ms, pause: app-1, for: 14s }
