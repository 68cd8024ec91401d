name: late-expiry-skips-buckets
description: The leader is paused at the time when the session of a dead client is due.
ensemble: { servers: 3, tickTime: 500ms }
clients:
  alice:
    servers: [zk3]
    start: 2s
    session: 2s
    does:
      - { at: 3s, create: /lock, ephemeral: true }
  bob:
    servers: [zk3]
    start: 2s
    does:
      - { at: 9s, create: /lock, ephemeral: true }
timeline:
  - { at: 3100ms, crash: alice }
  - { at: 4s, pause: leader, for: 1900ms }
duration: 10s
expect:
  - { answers: ok, client: bob, text: bob gets the lock }
