# yaml-language-server: $schema=../scenario.schema.json
name: tls-on-in-steps
description: >
  With --real: the safe form of tls/on-at-once. First all servers accept TLS, then they use it, and then
  they demand it.
ensemble:
  servers: [zk1, zk2, zk3]
clients:
  alice:
    start: 2s
    session: 30s
    does:
      - { every: 500ms, from: 3s, create: '/job-{n}' }
timeline:
  - at: 5s
    rollout: all
    waitFor: serving
    minReady: 2s
    restartAfter: 1s
    settings: { otherLines: portUnification=true }
  - then: 1s
    rollout: all
    waitFor: serving
    minReady: 2s
    restartAfter: 1s
    settings: { otherLines: portUnification=true sslQuorum=true }
  - then: 1s
    rollout: all
    waitFor: serving
    minReady: 2s
    restartAfter: 1s
    settings: { otherLines: sslQuorum=true }
duration: 50s
expect:
  - { event: handshakeRefused, times: 0 }
  - { event: rolloutEnded, times: 3 }
  - { outage: { atMost: 4s } }
