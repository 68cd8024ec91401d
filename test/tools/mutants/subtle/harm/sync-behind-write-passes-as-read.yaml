name: sync-behind-write-passes-as-read
description: A client of a distant follower writes, and then reads with a sync what another client has just created.
ensemble: { servers: 3, tickTime: 500ms }
clients:
  alice:
    servers: [zk1]
    start: 2s
    does:
      - { at: 4s, create: /a }
      - { at: 4200ms, sync: /b }
      - { at: 4201ms, get: /b }
  bob:
    servers: [zk3]
    start: 2s
    does:
      - { at: 4100ms, create: /b }
timeline:
  - { at: 3s, link: [zk3, zk1], oneWay: true, latency: 300ms }
duration: 5s
expect:
  - { answers: ok, to: get, text: alice sees the new znode }
