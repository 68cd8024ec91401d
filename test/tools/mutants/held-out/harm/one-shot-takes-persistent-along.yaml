name: one-shot-takes-persistent-along
description: A client has a persistent watch on a znode, and also reads it once with a standard watch.
ensemble: { servers: 3, tickTime: 500ms }
clients:
  alice:
    does:
      - { at: 3s, create: /app }
      - { at: 3100ms, addWatch: /app }
      - { at: 3200ms, get: /app, watch: true }
      - { at: 3300ms, set: /app, data: one }
      - { at: 3600ms, set: /app, data: two }
duration: 4s
expect:
  - { watch: NodeDataChanged, from: 3600ms, text: the persistent watch sees the second change }
