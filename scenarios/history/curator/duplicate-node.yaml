# bob loses the answer to his first create.
name: duplicate-node
ensemble: { servers: [zk1, zk2, zk3], tickTime: 2s, initLimit: 5, syncLimit: 2 }
clients:
  alice: { java: Member, session: 4s, start: 2s }
  bob: { java: Member, session: 4s, start: 4s }
timeline:
  - when: { event: invoked, on: bob, with: { operation: create } }
    hold: [all, bob]
    oneWay: true
    until: next
  - { then: 20ms, disconnect: [bob, all] }
duration: 45s
