description: >
  A container becomes empty. The leader finds it while a multi that replaces it by an ephemeral znode waits for slow
  disks, and deletes that znode.
ensemble: { servers: 3, containerCheckInterval: 1s }
clients:
  alice:
    session: 30s
    does:
      - { at: 2s, create: /c, container: true }
      - { at: 2s, create: /c/child }
      - { at: 3s, delete: /c/child }
      - { at: 3100ms, multi: [{ delete: /c }, { create: /c, ephemeral: true }] }
timeline:
  - { at: 2900ms, slowDisk: all, fsync: 1500ms, for: 3s }
duration: 12s
expect: [{ znode: /c, owner: alice, at: 11s }]
