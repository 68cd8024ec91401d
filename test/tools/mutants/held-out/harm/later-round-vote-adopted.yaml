name: later-round-vote-adopted
description: >-
  A server with old data is in a later round than a restarted server with new data. They must elect the
  second.
ensemble: { servers: 3, tickTime: 500ms }
clients:
  alice:
    servers: [zk2]
    does:
      - { every: 200ms, from: 3s, create: /item-, sequential: true }
timeline:
  - { at: 3s, isolate: zk1, until: 7s }
  - { at: 6500ms, crash: [zk2, zk3] }
  - { at: 8s, restart: zk2 }
duration: 13s
expect:
  - { answers: ok, to: create, from: 8s, text: writes resume soon after a quorum is back }
