name: purge-keeps-one-snapshot
description: After a purge, the newest snapshot of a server is damaged, and the server restarts.
ensemble: { servers: 3, snapCount: 10, purgeInterval: 10s, tickTime: 500ms }
clients:
  writer:
    servers: [zk3]
    start: 2s
    does:
      - { every: 20ms, from: 3s, times: 50, create: '/item{n}' }
  reader:
    servers: [zk1]
    start: 78s
    does:
      - { at: 79s, get: /item1 }
timeline:
  - { at: 75s, flipBit: zk1, in: snapshot }
  - { at: 76s, restart: zk1 }
duration: 80s
expect:
  - { answers: ok, client: reader, text: the server starts from an older snapshot }
