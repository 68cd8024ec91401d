name: acked-proposal-stays-timed
description: Two writes overlap, and then the ensemble is idle.
ensemble: { servers: 3, tickTime: 500ms }
clients:
  alice:
    servers: [zk1]
    start: 2s
    does:
      - { at: 3s, create: /a }
      - { at: 3s, create: /b }
duration: 8s
expect:
  - { session: Disconnected, client: alice, from: 3s, times: 0, text: alice stays connected }
