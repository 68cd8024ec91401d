name: restored-watch-outlives-the-client-watch
description: >
  xavier has an exists watch and a data watch on one znode. After a reconnection the data watch triggers, which ends
  both in the client. The server has registered the exists watch (DataTree.setWatches) and triggers it later. The
  client keeps that event from the application.
generated: true
ensemble:
  servers:
    - { name: zk2, id: 2 }
clients:
  alice:
    session: 1s
    afterExpiry: stop
    does:
      - { create: /a, data: '{client}-{n}' }
  xavier:
    does:
      - { every: 250ms, from: 1s, until: 2940ms, times: 2, exists: /e/a/x, watch: true }
      - { every: 1500ms, from: 1200ms, until: 2940ms, times: 2, create: /e/a/x, data: '{client}-{n}', ephemeral: true }
  yvonne:
    does:
      - { everySession: true, auth: ben:secret }
      - { at: 300ms, create: /e, data: '{client}-{n}' }
      - { at: 500ms, create: /e/a, data: '{client}-{n}' }
      - { at: 1s, create: /e/a/x, data: '{client}-{n}', acl: ['auth::drwa', world:anyone:dwa] }
      - { every: 1s, from: 1s, until: 2940ms, times: 2, delete: /e/a/x }
  mover:
    session: 1500ms
    does:
      - { get: /news, watch: true }
timeline:
  - { at: 700ms, slowCpu: zk2, stage: 19ms }
  - { then: 344ms, disconnect: [alice, all] }
  - { then: 341ms, disconnect: [mover, all] }
  - { then: 0s, crash: leader, restartAfter: 27ms }
duration: 3s
settling: 6m
