ensemble: { servers: 3, tickTime: 2s, initLimit: 5, syncLimit: 2 }
clients:
  app: { count: 3, java: Main, args: [wrong, '{n}'], session: 6s }
duration: 90s
timeline:
  - { at: 9s, crash: app-2, restartAfter: 20s }
