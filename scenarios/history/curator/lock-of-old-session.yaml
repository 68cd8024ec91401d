# The servers are down for longer than a session, just when alice has passed the lock to bob.
name: lock-of-old-session
ensemble: { servers: [zk1, zk2, zk3], tickTime: 2s, initLimit: 5, syncLimit: 2 }
clients:
  alice: { java: LongWork, session: 4s, start: 2s }
  bob: { java: LongWork, session: 4s, start: 4s }
timeline:
  - { when: { event: watchEvent, on: bob }, crash: all, restartAfter: 4s }
duration: 70s
