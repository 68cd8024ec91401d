description: A server accepts a recursive watch on the empty path, but no change fires it.
ensemble: { servers: [zk1] }
clients:
  alice:
    does:
      - { at: 2s, addWatch: { unchecked: '' }, recursive: true }
      - { at: 3s, create: /a }
duration: 4s
