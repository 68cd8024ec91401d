# yaml-language-server: $schema=../scenario.schema.json
name: lost-answer
description: >
  The connection of Alice breaks while the answer to her write is on its way.
release: 3.4.13
ensemble: { config: ../first/zoo.cfg }
clients:
  alice: { does: [{ at: 6s, create: /paid }] }
timeline:
  - { at: 5900ms, hold: [all, alice], oneWay: true, until: next }
  - { then: 1s, disconnect: [alice, all] }
duration: 10s
expect:
  - { answers: CONNECTIONLOSS, to: create, times: 1, text: alice gets CONNECTIONLOSS }
  - { znode: /paid, text: yet her write is applied }
