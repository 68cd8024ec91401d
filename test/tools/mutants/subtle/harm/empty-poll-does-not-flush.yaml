name: empty-poll-does-not-flush
description: The last write comes within flushDelay of the one before.
ensemble: { servers: 3, flushDelay: 100ms, maxWriteQueuePollTime: 30ms, tickTime: 500ms }
clients:
  alice:
    servers: [zk1]
    start: 2s
    does:
      - { at: 3s, create: /a }
      - { at: 3050ms, create: /b }
duration: 4s
expect:
  - { answers: ok, times: 2, until: 3500ms, text: both writes are answered in time }
