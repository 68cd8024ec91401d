# yaml-language-server: $schema=../scenario.schema.json
name: ended-session
description: >
  The only server that Alice knows crashes. Bob later deletes one of her two persistent znodes.
release: 3.4.13
ensemble: { config: ../first/zoo.cfg }
clients:
  alice:
    servers: [master01]
    session: 6s
    does:
      - { at: 5s, create: /ephemeral, ephemeral: true }
      - { at: 5s, create: /kept }
      - { at: 5s, create: /deleted }
  bob:
    servers: [slave01, slave02]
    does:
      - { at: 6s, exists: /ephemeral, watch: true }
      - { at: 17s, delete: /deleted }
timeline:
  - { at: 7s, crash: master01 }
duration: 18s
expect:
  - { event: sessionExpired, from: 11s, until: 17s, times: 1, text: the session expires }
  - { watch: NodeDeleted, path: /ephemeral, from: 11s, text: its ephemeral znode goes }
  - { znode: /kept, text: a persistent one stays }
  - { answers: ok, to: delete, text: another goes only by a delete }
