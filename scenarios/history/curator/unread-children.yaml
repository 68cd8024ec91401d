# bob is cut off just when his cache asks for the children, and for longer than it retries.
name: unread-children
ensemble: { servers: [zk1, zk2, zk3], tickTime: 2s, initLimit: 5, syncLimit: 2 }
clients:
  alice: { java: Registry, session: 4s, start: 2s }
  bob: { java: Registry, session: 4s, start: 4s }
timeline:
  - { when: { event: invoked, on: bob, with: { operation: children } }, isolate: bob, for: 30s }
duration: 65s
