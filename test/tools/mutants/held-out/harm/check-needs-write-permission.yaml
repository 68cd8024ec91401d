name: check-needs-write-permission
description: A client makes a write depend on the version of a znode that it may only read.
ensemble: { servers: 3, tickTime: 500ms }
clients:
  alice:
    does:
      - { at: 3s, create: /term, acl: ['world:anyone:r'] }
      - { at: 3500ms, multi: [{ check: /term, version: 0 }, { create: /result }] }
duration: 4s
expect:
  - { znode: /result, text: the guarded write succeeds }
