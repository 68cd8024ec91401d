# yaml-language-server: $schema=../../scenario.schema.json
name: zabsim-36
description: >
  A leader of 3.4 skips its first txn. (1) zk1 logs it, and loses its connection before its ACK arrives. The ACK of zk2
  is late. (2) The leader has committed nothing yet, so LearnerHandler.run sends zk1 a SNAP. It leaves `updates` at the
  last zxid of zk1, so Leader.startForwarding does not send that txn again. (3) Leader.processAck commits the next txn,
  and only warns that it is "not first". Release 3.5.0 has rewritten this code.
history:
  issue: ZABSIM-36
  title: A leader skips its first txn
  breaks: quorum-commits
  harm: wrongAnswer
ensemble:
  servers: [zk1, zk2, zk3]
clients:
  first: { servers: [zk3], start: 2s }
  second: { servers: [zk3], start: 4s }
timeline:
  - { at: 1900ms, hold: [zk1, zk3], oneWay: true, for: 201ms }
  - { at: 1900ms, hold: [zk2, zk3], oneWay: true, for: 3s }
  - { at: 2100ms, disconnect: [zk1, zk3] }
duration: 5s
