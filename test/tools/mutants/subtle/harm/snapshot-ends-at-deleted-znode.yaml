name: snapshot-ends-at-deleted-znode
description: Znodes are deleted while a slow leader reads its tree for a follower.
ensemble:
  { servers: 3, snapshotSizeFactor: -1, constants: { committedLog: 5, snapshotNodes: 1 }, tickTime: 500ms }
clients:
  writer:
    servers: [zk3]
    start: 2s
    does:
      - { every: 2ms, from: 3100ms, times: 100, create: '/item{n}' }
      - { at: 3500ms, create: /last }
      - { every: 20ms, from: 4s, times: 100, delete: '/item{n}' }
  reader:
    servers: [zk1]
    start: 8s
    does:
      - { at: 9s, get: /last }
timeline:
  - { at: 3s, crash: zk1, restartAfter: 1s }
  - { at: 3900ms, slowCpu: zk3, stage: 10ms, for: 3s }
duration: 10s
expect:
  - { answers: ok, client: reader, text: the follower has the last znode }
