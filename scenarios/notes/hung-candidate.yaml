# yaml-language-server: $schema=../scenario.schema.json
name: hung-candidate
description: >
  The disk of slave01 hangs while it follows. Then the leader slave02 is restarted, and slave01 wins the election.
  master01 and slave02 are a healthy majority.
release: 3.4.13
ensemble: { config: ../first/zoo.cfg }
clients:
  alice: { servers: [master01, slave02], does: [{ every: 5s, create: /a-, sequential: true }] }
timeline:
  - { at: 6s, stallDisk: slave01 }
  - { at: 7s, crash: slave02, restartAfter: 5s }
duration: 4m
expect:
  - { event: elected, on: slave01, from: 7s, text: slave01 is elected }
  - { event: started, on: slave02, from: 7s, until: 20s, text: slave02 is back }
  - { leader: any, from: 7s, times: 0, text: no leader is established for almost four minutes }
  - { promise: majority-serves, is: broken }
