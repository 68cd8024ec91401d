# bob loses his connection while he enters, and the other members never come.
name: endless-enter
ensemble: { servers: [zk1, zk2, zk3], tickTime: 2s, initLimit: 5, syncLimit: 2 }
clients:
  bob: { java: DoubleBarrier, session: 4s, start: 2s }
timeline:
  - when: { event: invoked, on: bob, with: { operation: create }, count: 8 }
    disconnect: [bob, all]
duration: 45s
