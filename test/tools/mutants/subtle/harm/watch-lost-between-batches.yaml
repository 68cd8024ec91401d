name: watch-lost-between-batches
description: A client with more watches than fit into one setWatches connects again.
ensemble: { servers: 3, constants: { setWatchesLength: 16 }, tickTime: 500ms }
clients:
  alice:
    servers: [zk1]
    start: 2s
    does:
      - { every: 20ms, from: 3s, times: 6, create: '/item{n}' }
      - { every: 20ms, from: 3500ms, times: 6, get: '/item{n}', watch: true }
      - { every: 20ms, from: 7s, times: 6, delete: '/item{n}' }
timeline:
  - { at: 4s, disconnect: [alice, zk1] }
duration: 8s
expect:
  - { watch: NodeDeleted, times: 6, text: all watches fire }
