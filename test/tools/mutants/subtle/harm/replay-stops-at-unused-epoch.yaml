name: replay-stops-at-unused-epoch
description: The second epoch has no txns. The quorum restarts after a write in the third.
ensemble: { servers: 3, tickTime: 500ms }
clients:
  alice:
    servers: [zk1]
    start: 2s
    does:
      - { at: 2500ms, create: /a }
      - { at: 2800ms, close: session }
  bob:
    servers: [zk3]
    start: 7s
    does:
      - { at: 8s, create: /b }
      - { at: 8500ms, close: session }
  reader:
    start: 11s
    does:
      - { at: 12s, get: /b }
timeline:
  - { at: 3s, crash: zk1 }
  - { at: 3s, crash: [zk2, zk3], restartAfter: 200ms }
  - { at: 5s, crash: [zk2, zk3], restartAfter: 200ms }
  - { at: 9s, crash: [zk2, zk3], restartAfter: 200ms }
duration: 13s
expect:
  - { answers: ok, client: reader, text: the write survives }
