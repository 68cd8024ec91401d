name: failed-dial-stays-in-progress
description: The server with the lowest id starts after the others have elected a leader.
ensemble: { servers: 3, tickTime: 500ms }
startLater: [zk1]
clients:
  alice:
    servers: [zk1]
    start: 6s
    does:
      - { at: 7s, create: /app }
timeline:
  - { at: 3s, restart: zk1 }
duration: 8s
expect:
  - { answers: ok, client: alice, text: the late server joins }
