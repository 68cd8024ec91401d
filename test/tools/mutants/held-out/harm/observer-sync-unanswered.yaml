name: observer-sync-unanswered
description: A client of an observer sends a sync before it reads.
ensemble: { servers: 3, tickTime: 500ms, observers: [zk4] }
clients:
  alice:
    servers: [zk4]
    start: 2s
    does:
      - { at: 3s, sync: / }
      - { at: 3100ms, children: / }
duration: 5s
expect:
  - { answers: ok, times: 2, text: the sync and the read are answered }
