name: torn-older-log-prevents-start
description: A server loses power in the middle of a record, recovers, logs more txns, and is restarted.
ensemble: { servers: 3, tickTime: 500ms }
clients:
  writer:
    servers: [zk3]
    does:
      - { every: 50ms, from: 3s, until: 6s, create: '/item{n}' }
  reader:
    servers: [zk1]
    start: 8s
    does:
      - { at: 9s, get: /item1 }
timeline:
  - { at: 3500ms, slowDisk: zk1, fsync: 200ms, for: 600ms }
  - { at: 4s, crash: zk1, power: lost, lose: torn, restartAfter: 500ms }
  - { at: 6500ms, crash: zk1, restartAfter: 200ms }
duration: 10s
expect:
  - { answers: ok, client: reader, text: the server starts a second time }
