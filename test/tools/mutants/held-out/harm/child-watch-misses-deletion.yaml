name: child-watch-misses-deletion
description: A znode is deleted while the client that watches its children has no connection.
ensemble: { servers: 3, tickTime: 500ms }
clients:
  writer:
    does:
      - { at: 3s, create: /group }
      - { at: 4020ms, delete: /group }
  watcher:
    does:
      - { at: 3500ms, children: /group, watch: true }
timeline:
  - { at: 4s, disconnect: [watcher, all] }
duration: 7s
expect:
  - { watch: NodeDeleted, client: watcher, text: the watcher hears of the deletion }
