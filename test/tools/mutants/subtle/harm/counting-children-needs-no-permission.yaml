name: counting-children-needs-no-permission
description: A client counts the znodes below one that it may not read.
ensemble: { servers: 3, tickTime: 500ms }
clients:
  alice:
    servers: [zk1]
    start: 2s
    does:
      - { at: 3s, create: /inbox, acl: ['world:anyone:c'] }
      - { at: 3500ms, getAllChildrenNumber: /inbox }
duration: 4s
expect:
  - { answers: NOAUTH, text: the request is refused }
