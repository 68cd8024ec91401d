name: close-during-disk-write-missed
description: A new leader crashes while its followers write the new epoch.
ensemble: { servers: 3, tickTime: 500ms, initLimit: 20 }
disks: { fsync: 100ms }
clients:
  alice:
    start: 4s
    does:
      - { at: 6s, create: /app }
timeline:
  - { when: { event: epochFixed }, after: 150ms, crash: that process }
duration: 7s
expect:
  - { answers: ok, text: the other two servers elect a leader at once }
