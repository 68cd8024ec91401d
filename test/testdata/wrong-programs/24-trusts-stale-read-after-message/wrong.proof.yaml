ensemble: { servers: 3, tickTime: 2s, initLimit: 5, syncLimit: 2 }
clients:
  app: { count: 3, java: Main, args: [wrong, '{n}'], session: 15s }
duration: 60s
timeline:
  - { at: 10s, hold: [leader, zk1], oneWay: true, for: 3s }
  - { at: 18s, hold: [leader, zk2], oneWay: true, for: 3s }
