ensemble: { servers: 3, tickTime: 2s, initLimit: 5, syncLimit: 2 }
clients:
  app: { count: 2, java: Main, args: [right, '{n}'], session: 14s }
duration: 70s
