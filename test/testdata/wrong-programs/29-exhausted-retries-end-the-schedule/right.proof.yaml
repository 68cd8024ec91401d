ensemble: { servers: 3, tickTime: 2s, initLimit: 5, syncLimit: 2 }
clients:
  app: { count: 2, java: Main, args: [right, '{n}'], session: 4s }
duration: 110s
timeline:
  - { at: 10s, crash: followers, restartAfter: 35s }
