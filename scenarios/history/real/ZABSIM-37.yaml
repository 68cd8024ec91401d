# yaml-language-server: $schema=../../scenario.schema.json
name: zabsim-37
description: >
  A leader leads an epoch that it has not accepted, and then never starts again. (1) Its disk is full for a moment, while
  a LearnerHandler writes acceptedEpoch. (2) Leader.getEpochToPropose has cleared waitingForNewEpoch before that write,
  so only this handler ends. (3) The leader goes on, and writes currentEpoch. (4) At its next start,
  QuorumPeer.loadDataBase finds that the accepted epoch is less than the current one.
history:
  issue: ZABSIM-37
  title: A leader leads an epoch that it has not accepted
  breaks: crash-recovery
  harm: serviceDown
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 200ms
timeline:
  - { at: 0s, link: [zk3, all], latency: 20ms }
  - { when: { event: elected, on: zk3 }, after: 10ms, fullDisk: zk3, until: { event: writeFailed, on: zk3 } }
  - { at: 5s, restart: zk3 }
duration: 6s
