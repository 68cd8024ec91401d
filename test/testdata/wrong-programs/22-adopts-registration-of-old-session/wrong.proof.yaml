ensemble: { servers: 3, tickTime: 2s, initLimit: 5, syncLimit: 2 }
clients:
  app: { count: 2, java: Main, args: [wrong, '{n}'], session: 12s }
duration: 120s
timeline:
  - { at: 15s, crash: app-1, restartAfter: 2s }
