# yaml-language-server: $schema=../../scenario.schema.json
name: zookeeper-2029
description: >
  One error closes the quorum port of a leader for good. (1) zk3 leads, and has accepted both followers. (2) Its next
  accept fails, for lack of file descriptors. (3) The thread of LearnerCnxAcceptor logs the error and ends. (4) zk1
  restarts, and never gets an answer. The leader still has a quorum, so it leads on.
history:
  issue: ZOOKEEPER-2029
  title: After one failed accept, a leader takes no further follower
  breaks: servers-equal
  harm: serviceDown
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 200ms
processes:
  boot: 100ms
timeline:
  - { at: 0s, failCall: zk3, call: accept, in: LearnerCnxAcceptor.run, count: 3 }
  - { at: 2s, crash: zk1, restartAfter: 500ms }
duration: 4s
settling: 10s
