# bob loses a create, and then the answer to its retry.
name: null-path
ensemble: { servers: [zk1, zk2, zk3], tickTime: 2s, initLimit: 5, syncLimit: 2 }
clients:
  alice: { java: Mutex, session: 4s, start: 2s }
  bob: { java: Mutex, session: 4s, start: 4s }
timeline:
  - when: { event: invoked, on: bob, with: { operation: create } }
    disconnect: [bob, all]
  - when: { event: invoked, on: bob, with: { operation: create }, count: 2 }
    hold: [all, bob]
    oneWay: true
    until: next
  - { then: 20ms, disconnect: [bob, all] }
duration: 45s
