# yaml-language-server: $schema=../scenario.schema.json
name: failover
description: >
  The leader crashes between two writes of Alice.
release: 3.4.13
ensemble: { config: ../first/zoo.cfg }
clients:
  alice:
    does:
      - { at: 5s, create: /before }
      - { at: 12s, create: /before/after }
timeline:
  - { at: 6s, crash: leader }
duration: 14s
expect:
  - { leader: any, from: 6s, times: 1, text: another leader is established }
  - { answers: ok, to: create, from: 12s, text: writes go on with the old data }
