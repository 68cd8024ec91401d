# yaml-language-server: $schema=../scenario.schema.json
name: tree
description: >
  Alice creates a child below a persistent znode, a missing one and an ephemeral one.
release: 3.4.13
ensemble: { config: ../first/zoo.cfg }
clients:
  alice:
    does:
      - { at: 5s, create: /app }
      - { at: 6s, create: /app/alice, ephemeral: true }
      - { at: 7s, create: /missing/child }
      - { at: 8s, create: /app/alice/child }
duration: 9s
expect:
  - { znode: /app, children: 1, text: a persistent znode has a child }
  - { answers: NONODE, times: 1, text: a child needs its parent }
  - { answers: NOCHILDRENFOREPHEMERALS, times: 1, text: an ephemeral parent is refused }
