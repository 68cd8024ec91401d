# yaml-language-server: $schema=../scenario.schema.json
name: partition
description: >
  The leader slave01 is cut off from the other servers. Alice writes there, and Bob on the other side. slave02
  starts late, so that slave01 wins the first election.
release: 3.4.13
ensemble: { config: ../first/zoo.cfg }
startLater: [slave02]
clients:
  alice: { servers: [slave01], session: 40s, does: [{ at: 9s, create: /minority }] }
  bob: { servers: [master01, slave02], start: 23s, does: [{ at: 26s, create: /majority }] }
timeline:
  - { at: 4s, restart: slave02 }
  - { at: 8s, partition: [[slave01], [master01, slave02]], until: 27s }
duration: 28s
expect:
  - { event: proposed, on: slave01, from: 9s, text: the old leader proposes a write }
  - { event: committed, on: slave01, from: 9s, times: 0, text: it commits nothing }
  - { answers: ok, to: create, client: bob, until: 27s, text: the other two take writes }
