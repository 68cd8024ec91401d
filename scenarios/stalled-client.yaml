# yaml-language-server: $schema=./scenario.schema.json
name: stalled-client
description: >
  A client's process pauses for longer than its session timeout and sends no pings. The leader closes the
  session, and another client takes the lock. When the first client resumes, it still believes that it holds
  the lock. The first server that it asks tells it that its session has expired.
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 500ms
clients:
  alice:
    session: 3s
    start: 1s
    does:
      - { at: 2s, create: /lock, ephemeral: true }
      - { every: 250ms, from: 4s, until: 15s, get: /lock }
  bob:
    start: 1s
    does:
      - { every: 100ms, from: 6s, until: 15s, create: /lock, ephemeral: true, data: bob }
timeline:
  - { at: 6s, pause: alice }
  - { at: 12s, resume: alice }
duration: 16s
expect:
  - { event: paused, from: 6s, times: 1 }
  - { event: sessionExpired, with: { timeOut: 3000 }, from: 8s, until: 10500ms, times: 1 }
  - { answers: NODEEXISTS, to: create, client: bob, from: 6s, until: 8s, atLeast: 15 }
  - { answers: ok, to: create, client: bob, from: 8s, until: 11s, times: 1, text: bob takes the lock }
  - {
      session: Expired,
      client: alice,
      heard: true,
      until: 12s,
      times: 0,
      text: alice does not know while she is paused,
    }
  - { session: Expired, client: alice, from: 12s, until: 15s, times: 1 }
