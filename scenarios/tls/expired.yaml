# yaml-language-server: $schema=../scenario.schema.json
name: tls-expired
description: >
  With --real: the certificates expire unnoticed, until the leader restarts. Open connections stay, so
  writes go on at first. Then no server accepts another, until all have new certificates.
ensemble:
  servers: [zk1, zk2, zk3]
  otherLines: sslQuorum=true
  credentials: expires=20s
clients:
  alice:
    start: 2s
    session: 30s
    does:
      - { every: 500ms, from: 3s, create: '/job-{n}' }
timeline:
  - { at: 25s, crash: leader, restartAfter: 2s }
  - { at: 35s, restart: all, settings: { credentials: expires=24h } }
duration: 42s
expect:
  - { answers: ok, to: create, client: alice, from: 22s, until: 25s }
  - { event: handshakeRefused, with: { reason: expired } }
  - { answers: ok, to: create, client: alice, from: 26s, until: 35s, times: 0 }
  - { answers: ok, to: create, client: alice, from: 35s }
