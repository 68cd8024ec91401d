name: any-removal-uncounts-recursive-watch
description: A standard watch fires on a server that also has a recursive watch.
ensemble: { servers: 3, tickTime: 500ms }
clients:
  alice:
    servers: [zk1]
    start: 2s
    does:
      - { at: 3s, create: /app }
      - { at: 3100ms, addWatch: /app, recursive: true }
      - { at: 3200ms, create: /other }
      - { at: 3300ms, get: /other, watch: true }
      - { at: 3400ms, delete: /other }
      - { at: 3500ms, create: /app/a }
duration: 4s
expect:
  - { watch: NodeCreated, path: /app/a, text: the recursive watch fires }
