name: lost-data-votes-as-empty
description: >-
  A wiped server must not elect a server with old data, which would then refuse the one with all data.
ensemble: { servers: 3, tickTime: 500ms, initLimit: 20, dbAutocreate: false }
clients:
  alice:
    servers: [zk3]
    does:
      - { every: 200ms, from: 3s, create: /item-, sequential: true }
timeline:
  - { at: 3s, crash: zk1, restartAfter: 3s }
  - { at: 5s, crash: zk3, restartAfter: 3s }
  - { at: 5s, wipe: zk2, restartAfter: 1s }
duration: 13s
expect:
  - { answers: ok, to: create, from: 8s, text: writes resume when the server with all data is back }
