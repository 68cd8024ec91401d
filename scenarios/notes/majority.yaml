# yaml-language-server: $schema=../scenario.schema.json
name: majority
description: >
  First master01 crashes. Then the disk of the other follower stalls for two seconds.
release: 3.4.13
ensemble: { config: ../first/zoo.cfg }
clients:
  alice:
    servers: [slave01, slave02]
    does:
      - { at: 6s, create: /a }
      - { at: 8s, create: /b }
timeline:
  - { at: 5s, crash: master01 }
  - { at: 7500ms, stallDisk: followers, for: 2s }
duration: 11s
expect:
  - { answers: ok, to: create, until: 7s, text: two of three servers commit }
  - { event: committed, from: 8s, until: 9400ms, times: 0, text: the leader alone does not }
  - { event: committed, from: 9400ms, text: it commits with the second ACK }
