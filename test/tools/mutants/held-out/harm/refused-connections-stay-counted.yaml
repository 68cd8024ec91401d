name: refused-connections-stay-counted
description: >-
  A client tries again and again to connect to a server that has no leader. Then the quorum returns.
ensemble: { servers: 3, tickTime: 500ms, maxClientCnxns: 3 }
startLater: [zk2, zk3]
clients:
  alice:
    servers: [zk1]
    start: 1s
    does:
      - { at: 10s, create: /app }
timeline:
  - { at: 6s, restart: [zk2, zk3] }
duration: 11s
expect:
  - { answers: ok, text: the client gets in when the server has a leader }
