name: discovery-waits-sync-limit
description: >-
  The next leader has a slow disk. It needs more than syncLimit, and less than initLimit, to write an epoch.
ensemble: { servers: 3, tickTime: 500ms, syncLimit: 2, initLimit: 20 }
clients:
  alice:
    servers: [zk1]
    does:
      - { every: 200ms, from: 2500ms, exists: / }
timeline:
  - { at: 3s, slowDisk: zk2, fsync: 1500ms, for: 1s }
  - { at: 3s, crash: zk3 }
duration: 10s
expect:
  - { answers: ok, from: 4s, text: the first attempt of the new leader restores the service }
