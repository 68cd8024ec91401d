name: diff-over-empty-epoch-refused
description: >-
  While a follower is down, there are writes in the first and the third epoch, and none in the second.
ensemble: { servers: 3, tickTime: 500ms }
clients:
  writer:
    servers: [zk2, zk3]
    does:
      - { at: 3500ms, create: /first }
      - { at: 10s, create: /third }
  reader:
    servers: [zk1]
    start: 12s
    does:
      - { at: 12500ms, get: /third }
timeline:
  - { at: 3s, crash: zk1, restartAfter: 8s }
  - { at: 4s, disconnect: [zk2, zk3] }
  - { at: 6s, disconnect: [zk2, zk3] }
duration: 13s
settling: 10s
expect:
  - { answers: ok, client: reader, text: the follower catches up and serves }
