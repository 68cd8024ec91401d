# alice registers again while bob is cut off.
name: unreported-change
ensemble: { servers: [zk1, zk2, zk3], tickTime: 2s, initLimit: 5, syncLimit: 2 }
clients:
  alice: { java: Registry, session: 4s, start: 2s }
  bob: { java: Registry, session: 4s, start: 4s }
timeline:
  - { at: 8s, isolate: bob, for: 6s }
  - { at: 12s, crash: alice, restartAfter: 300ms }
duration: 45s
