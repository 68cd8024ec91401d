ensemble: { servers: 3, tickTime: 2s, initLimit: 5, syncLimit: 2 }
clients:
  app: { count: 3, java: Main, args: [wrong, '{n}'], session: 6s }
duration: 90s
