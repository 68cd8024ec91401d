description: >
  alice deletes her lock, bob takes it, and alice closes her session, all before the first of these is committed. The
  close deletes the lock of bob.
ensemble: { servers: 3 }
clients:
  alice:
    does:
      - { at: 2s, create: /lock, ephemeral: true }
      - { at: 3s, delete: /lock }
      - { at: 3200ms, close: session }
  bob: { does: [{ at: 3100ms, create: /lock, ephemeral: true }] }
timeline:
  - { at: 2900ms, slowDisk: all, fsync: 500ms, for: 2s }
duration: 8s
expect: [{ znode: /lock, owner: bob, at: 7s }]
