ensemble: { servers: 3, tickTime: 2s, initLimit: 5, syncLimit: 2 }
clients:
  app: { count: 3, java: Main, args: [wrong, '{n}'], session: 7s }
duration: 100s
timeline:
  - { at: 15s, isolate: app-1, for: 8s }
