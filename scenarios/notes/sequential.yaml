# yaml-language-server: $schema=../scenario.schema.json
name: sequential
description: >
  Five clients ask for the same sequential znode at the same moment.
release: 3.4.13
ensemble: { config: ../first/zoo.cfg }
clients:
  alice: { does: [{ at: 5s, create: /queue }] }
  crowd: { count: 5, does: [{ at: 6s, create: /queue/item-, sequential: true }] }
duration: 8s
expect:
  - { answers: ok, to: create, from: 6s, times: 5, text: five creates succeed }
  - { znode: /queue, children: 5, text: there are five znodes }
