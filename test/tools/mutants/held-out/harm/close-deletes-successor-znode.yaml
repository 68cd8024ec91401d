name: close-deletes-successor-znode
description: Within one flush, alice releases a lock, bob takes it, and alice closes her session.
ensemble: { servers: 3, tickTime: 500ms }
disks: { fsync: 50ms }
clients:
  alice:
    start: 2s
    does:
      - { at: 3s, create: /lock, ephemeral: true }
      - { at: 4s, delete: /lock }
      - { at: 4020ms, close: session }
  bob:
    start: 2s
    does:
      - { at: 4010ms, create: /lock, ephemeral: true }
      - { at: 4500ms, get: /lock }
duration: 5s
expect:
  - { answers: ok, to: get, client: bob, text: bob still has his lock }
