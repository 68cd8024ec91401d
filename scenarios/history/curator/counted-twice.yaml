# bob loses the answer to a write of his own counter.
name: counted-twice
ensemble: { servers: [zk1, zk2, zk3], tickTime: 2s, initLimit: 5, syncLimit: 2 }
clients:
  alice: { java: Counter, session: 4s, start: 2s }
  bob: { java: Counter, session: 4s, start: 4s }
timeline:
  - when: { event: invoked, on: bob, with: { operation: set }, count: 3 }
    hold: [all, bob]
    oneWay: true
    until: next
  - { then: 20ms, disconnect: [bob, all] }
duration: 25s
