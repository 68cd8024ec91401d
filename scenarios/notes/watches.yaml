# yaml-language-server: $schema=../scenario.schema.json
name: watches
description: >
  Two clients watch what Alice does to a znode and to its children.
release: 3.4.13
ensemble: { config: ../first/zoo.cfg }
clients:
  alice:
    does:
      - { at: 6s, create: /a }
      - { at: 8s, set: /a, data: new }
      - { at: 8s, create: /a/child }
      - { at: 10s, delete: /a/child }
  watcher:
    count: 2
    does:
      - { at: 5s, exists: /a, watch: true }
      - { at: 7s, get: /a, watch: true }
      - { at: 7s, children: /a, watch: true }
      - { at: 9s, get: /a/child, watch: true }
duration: 11s
expect:
  - { watch: NodeCreated, times: 2, text: create fires exists }
  - { watch: NodeDataChanged, times: 2, text: setData fires getData }
  - { watch: NodeChildrenChanged, times: 2, text: a new child fires getChildren }
  - { watch: NodeDeleted, times: 2, text: delete fires getData }
