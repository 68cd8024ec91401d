# yaml-language-server: $schema=./scenario.schema.json
name: crashed-client
description: >
  An application that holds an ephemeral znode as a lock crashes and is restarted at once. It gets the lock
  again only after its old session has expired.
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 500ms
clients:
  alice:
    session: 4s
    start: 1s
    does:
      - { every: 250ms, from: 2s, until: 17s, create: /lock, ephemeral: true }
timeline:
  - { at: 6s, crash: alice, restartAfter: 500ms }
duration: 18s
expect:
  - { event: sessionExpired, with: { timeOut: 4000 }, from: 9500ms, until: 11500ms, times: 1 }
  - {
      answers: ok,
      to: create,
      client: alice,
      from: 6s,
      until: 9500ms,
      times: 0,
      text: the old lock still exists,
    }
  - { answers: NODEEXISTS, to: create, client: alice, from: 6500ms, until: 9500ms, atLeast: 8 }
  - {
      answers: ok,
      to: create,
      client: alice,
      from: 9500ms,
      until: 12s,
      times: 1,
      text: the application gets the lock again,
    }
  - { session: Expired, client: alice, heard: true, times: 0, text: whoever is dead is told nothing }
