# yaml-language-server: $schema=../scenario.schema.json
name: slow-server
description: >
  No packet of the leader reaches master01 for three seconds, while Alice writes ten times.
release: 3.4.13
ensemble: { config: ../first/zoo.cfg }
clients:
  alice:
    servers: [slave01, slave02]
    does: [{ every: 100ms, from: 6s, times: 10, create: /n-, sequential: true }]
timeline:
  - { at: 5900ms, hold: [leader, master01], oneWay: true, for: 3s }
duration: 11s
expect:
  - { answers: ok, to: create, until: 8s, times: 10, text: ten writes succeed at once }
  - { event: applied, on: master01, from: 8800ms, times: 10, text: master01 applies them later }
