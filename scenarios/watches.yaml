# yaml-language-server: $schema=./scenario.schema.json
name: watches
description: >
  Watches are set by exists, getData and getChildren, and triggered by create, setData and delete. A watch
  triggers once, and it still exists after its client has moved to another server.
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 500ms
clients:
  writer:
    start: 1s
    does:
      - { at: 2s, create: /w }
      - { at: 2s, create: /w/data, data: '0' }
      - { at: 2s, create: /w/gone }
      - { at: 2s, create: /w/dir }
      - { at: 2s, create: /w/moved }
      - { at: 8s, create: /w/new }
      - { at: 9s, set: /w/data, data: '1' }
      - { at: 10s, set: /w/data, data: '2' }
      - { at: 11s, delete: /w/gone }
      - { at: 12s, create: /w/dir/child }
      - { at: 13s, set: /w/dir, data: "not its children's business" }
      - { at: 20s, set: /w/moved, data: '1' }
  watcher:
    start: 1s
    does:
      - { at: 6s, exists: /w/new, watch: true }
      - { at: 6s, get: /w/data, watch: true }
      - { at: 6s, exists: /w/gone, watch: true }
      - { at: 6s, children: /w/dir, watch: true }
      - { at: 6s, get: /w/moved, watch: true }
      - { at: 21s, get: /w/moved }
timeline:
  - { at: 14s, disconnect: [watcher, all] }
duration: 24s
expect:
  - watch: NodeCreated
    path: /w/new
    client: watcher
    from: 8s
    until: 9s
    times: 1
    text: create triggers a watch of exists
  - watch: NodeDataChanged
    path: /w/data
    client: watcher
    from: 9s
    until: 10s
    times: 1
    text: setData triggers a watch of getData
  - {
      watch: NodeDataChanged,
      path: /w/data,
      client: watcher,
      from: 9s,
      times: 1,
      text: a watch triggers only once,
    }
  - watch: NodeDeleted
    path: /w/gone
    client: watcher
    from: 11s
    until: 12s
    times: 1
    text: delete triggers a watch of exists
  - watch: NodeChildrenChanged
    path: /w/dir
    client: watcher
    from: 12s
    until: 13s
    times: 1
    text: the create of a child triggers a watch of getChildren
  - watch: any
    client: watcher
    from: 13s
    until: 20s
    times: 0
    text: setData does not trigger a watch of getChildren
  - { session: SyncConnected, client: watcher, from: 14s, atLeast: 1 }
  - watch: NodeDataChanged
    path: /w/moved
    client: watcher
    from: 20s
    until: 22s
    times: 1
    text: a watch stays when its client moves
  - { znode: /w/data, data: '2' }
