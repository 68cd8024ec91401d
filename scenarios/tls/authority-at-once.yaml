# yaml-language-server: $schema=../scenario.schema.json
name: tls-authority-at-once
description: >
  With --real: one rollout brings a new authority, and the quorum is lost. The others do not trust the first
  server, but the script only waits for its process, and stops the second one.
ensemble:
  servers: [zk1, zk2, zk3]
  otherLines: sslQuorum=true
  credentials: issuer=old
clients:
  alice:
    start: 2s
    session: 30s
    does:
      - { every: 500ms, from: 3s, create: '/job-{n}' }
timeline:
  - at: 5s
    rollout: all
    waitFor: started
    minReady: 3s
    restartAfter: 5s
    settings: { credentials: issuer=new }
duration: 35s
expect:
  - { event: handshakeRefused, with: { reason: untrusted } }
  - { answers: ok, to: create, client: alice, from: 15s, until: 18s, times: 0 }
  - { answers: ok, to: create, client: alice, from: 18s }
