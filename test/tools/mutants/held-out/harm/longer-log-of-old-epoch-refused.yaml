name: longer-log-of-old-epoch-refused
description: >-
  The first leader has logged a txn alone, and the second epoch has no txns. The first leader is needed for
  the third.
ensemble: { servers: 3, tickTime: 500ms }
clients:
  alice:
    servers: [zk3]
    does:
      - { at: 3100ms, create: /unfinished }
  bob:
    servers: [zk1]
    start: 9s
    does:
      - { at: 11s, create: /app }
timeline:
  - { at: 3s, crash: [zk1, zk2], restartAfter: 1s }
  - { at: 3200ms, crash: zk3, restartAfter: 4s }
  - { at: 6500ms, crash: zk2 }
duration: 12s
expect:
  - { answers: ok, client: bob, text: two of three servers take writes }
