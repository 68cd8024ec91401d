# yaml-language-server: $schema=../scenario.schema.json
name: tls-authority-in-steps
description: >
  With --real: the safe form of tls/authority-at-once. First all servers trust both authorities, then they
  get new certificates, and then they drop the old authority.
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
    waitFor: serving
    minReady: 2s
    restartAfter: 1s
    settings: { credentials: 'issuer=old trusts=old,new' }
  - then: 1s
    rollout: all
    waitFor: serving
    minReady: 2s
    restartAfter: 1s
    settings: { credentials: 'issuer=new trusts=old,new' }
  - then: 1s
    rollout: all
    waitFor: serving
    minReady: 2s
    restartAfter: 1s
    settings: { credentials: issuer=new }
duration: 50s
expect:
  - { event: handshakeRefused, times: 0 }
  - { event: rolloutEnded, times: 3 }
  - { outage: { atMost: 4s } }
