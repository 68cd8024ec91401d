# yaml-language-server: $schema=../../scenario.schema.json
name: zookeeper-4203
description: >
  A new leader forgets an error on its quorum port. (1) It accepts its first follower. (2) Its second
  accept fails. The thread of the port ends, and sets the state of the server to ERROR. (3) The first follower makes a
  quorum, and ZooKeeperServer.startup sets the state to RUNNING. (4) The leader leads on, and the second follower never
  joins. An error that comes after step 3 ends the leader's role, as it should.
history:
  issue: ZOOKEEPER-4203
  title: A leader forgets an error on its quorum port, and keeps a follower out
  breaks: servers-equal
  harm: serviceDown
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 200ms
processes:
  boot: 100ms
timeline:
  # The servers are slow to write their epochs, so the second follower comes before the leader serves.
  - { at: 200ms, slowDisk: all, fsync: 100ms }
  - { at: 0s, failCall: all, call: accept, in: LearnerCnxAcceptor.run, count: 2 }
duration: 3s
settling: 10s
