# yaml-language-server: $schema=../scenario.schema.json
name: tls-renewed
description: >
  With --real: the safe form of tls/expired. A rollout renews the certificates while the old ones are still
  valid.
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
  - at: 4s
    rollout: all
    waitFor: serving
    minReady: 2s
    restartAfter: 1s
    settings: { credentials: expires=24h }
  - { at: 25s, crash: leader, restartAfter: 2s }
duration: 32s
expect:
  - { event: handshakeRefused, times: 0 }
  - { event: rolloutEnded, times: 1 }
  - { outage: { atMost: 4s } }
