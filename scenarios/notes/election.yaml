# yaml-language-server: $schema=../scenario.schema.json
name: election
description: >
  The three servers start, and Alice writes.
release: 3.4.13
ensemble: { config: ../first/zoo.cfg }
clients:
  alice: { does: [{ at: 6s, create: /a }] }
duration: 8s
expect:
  - { event: state, with: { from: LOOKING, to: LEADING }, text: from LOOKING to LEADING }
  - { event: state, with: { from: LOOKING, to: FOLLOWING }, atLeast: 2, text: from LOOKING to FOLLOWING }
  - { leader: any, times: 1, text: one leader is established }
  - { event: delivered, with: { packet: PROPOSAL }, from: 6s, times: 2, text: both followers get the write }
