name: rollback-keeps-first-change
description: A multi creates two children and fails. Their parent is still empty.
ensemble: { servers: 3, tickTime: 500ms }
clients:
  alice:
    does:
      - { at: 3s, create: /app }
      - { at: 3200ms, multi: [{ create: /app/a }, { create: /app/b }, { delete: /missing }] }
      - { at: 3400ms, delete: /app }
duration: 4s
expect:
  - { answers: NONODE, to: multi }
  - { answers: ok, to: delete, text: the empty parent can be deleted }
