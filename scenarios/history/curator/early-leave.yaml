# bob stays in the barrier for longer than the others wait.
name: early-leave
ensemble: { servers: [zk1, zk2, zk3], tickTime: 2s, initLimit: 5, syncLimit: 2 }
clients:
  alice: { java: DoubleBarrier, session: 4s, start: 2s }
  bob: { java: DoubleBarrier, session: 4s, start: 4s }
  carol: { java: DoubleBarrier, session: 4s, start: 4s }
timeline:
  - when: { event: invoked, on: bob, with: { operation: children }, count: 2 }
    pause: bob
    for: 3s
duration: 25s
