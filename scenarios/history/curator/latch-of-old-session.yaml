# bob gives up his session, and the new leader keeps it for a while.
name: latch-of-old-session
ensemble: { servers: [zk1, zk2, zk3], tickTime: 2s, initLimit: 5, syncLimit: 2 }
clients:
  alice: { java: Latch, session: 4s, start: 2s }
  bob: { java: Latch, session: 4s, start: 4s }
timeline:
  - { at: 6s, isolate: bob, for: 7s }
  - { at: 9s, crash: all, restartAfter: 300ms }
duration: 55s
