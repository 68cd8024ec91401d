name: slow-snapshot-counts-as-silence
description: A follower needs a snapshot whose transfer takes longer than initLimit.
ensemble:
  { servers: 3, snapshotSizeFactor: -1, constants: { committedLog: 5, snapshotNodes: 1 }, tickTime: 500ms }
data: { size: 40MB }
clients:
  writer:
    servers: [zk3]
    start: 2s
    does:
      - { every: 20ms, from: 3100ms, times: 10, create: '/item{n}' }
  reader:
    servers: [zk1]
    start: 20s
    does:
      - { at: 21s, get: /item1 }
timeline:
  - { at: 3s, crash: zk1, restartAfter: 1s }
  - { at: 3500ms, link: [zk1, zk3], bandwidth: 5MiB/s }
duration: 22s
expect:
  - { answers: ok, client: reader, text: the follower serves again }
