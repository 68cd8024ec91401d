# The create of bob is committed only after he has looked for it.
name: missed-create
ensemble: { servers: [zk1, zk2, zk3], tickTime: 2s, initLimit: 5, syncLimit: 2 }
clients:
  alice: { java: Mutex, session: 4s, start: 2s }
  bob: { java: Mutex, session: 4s, start: 4s }
timeline:
  - when: { event: invoked, on: bob, with: { operation: create } }
    stallDisk: all
    for: 2s
  - { then: 20ms, disconnect: [bob, all] }
duration: 45s
