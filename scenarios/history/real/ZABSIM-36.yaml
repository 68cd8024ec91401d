# yaml-language-server: $schema=../../scenario.schema.json
name: zabsim-36
description: >
  A leader of 3.4 skips its first txn. (1) The followers log it, and lose their connections before their ACKs arrive.
  (2) The leader has committed nothing yet, so LearnerHandler.run sends them a SNAP. It leaves `updates` at the
  follower's last zxid, so Leader.startForwarding does not send that txn again. (3) Leader.processAck commits the next
  txn, and only warns that it is "not first". Release 3.5.0 has rewritten this code.
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 5s
clients:
  first: { servers: [zk3], start: 2s, does: [] }
  second: { servers: [zk3], start: 4s, does: [] }
timeline:
  - { at: 1900ms, hold: [followers, leader], oneWay: true, for: 201ms }
  - { at: 2100ms, disconnect: [followers, leader] }
duration: 5s
