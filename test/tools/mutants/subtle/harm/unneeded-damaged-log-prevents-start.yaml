name: unneeded-damaged-log-prevents-start
description: A log record is damaged. Several snapshots later, the server restarts.
ensemble: { servers: 3, snapCount: 10, tickTime: 500ms }
clients:
  writer:
    servers: [zk3]
    start: 2s
    does:
      - { every: 20ms, from: 3s, times: 50, create: '/item{n}' }
  reader:
    servers: [zk1]
    start: 7s
    does:
      - { at: 7500ms, get: /item1 }
timeline:
  - { at: 3100ms, flipBit: zk1 }
  - { at: 5s, restart: zk1 }
duration: 8s
expect:
  - { answers: ok, client: reader, text: the server starts }
