name: open-proposals-dropped-at-uptodate
description: A follower restarts while the leader always has outstanding proposals.
ensemble: { servers: 3, tickTime: 500ms }
disks: { fsync: 30ms }
clients:
  writer:
    servers: [zk3]
    start: 2s
    does:
      - { at: 3s, create: /app }
      - { every: 10ms, from: 3100ms, set: /app, data: x }
  reader:
    servers: [zk1]
    start: 5500ms
    does:
      - { at: 6s, get: /app }
timeline:
  - { at: 3500ms, crash: zk1, restartAfter: 300ms }
duration: 7s
expect:
  - { answers: ok, client: reader, text: the follower serves again }
