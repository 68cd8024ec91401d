name: recursive-watches-alone-not-restored
description: A client whose only watch is recursive connects again.
ensemble: { servers: 3, tickTime: 500ms }
clients:
  alice:
    does:
      - { at: 3s, create: /app }
      - { at: 3100ms, addWatch: /app, recursive: true }
      - { at: 6s, create: /app/item }
timeline:
  - { at: 3500ms, disconnect: [alice, all] }
duration: 7s
expect:
  - { watch: NodeCreated, path: /app/item, text: the watch outlasts the connection }
