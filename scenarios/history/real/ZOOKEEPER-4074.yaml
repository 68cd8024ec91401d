# yaml-language-server: $schema=../../scenario.schema.json
name: zookeeper-4074
description: >
  A follower that was dropped keeps its role. (1) zk1 forwards a write to the leader, and the send hangs, as it does
  when the buffers of the connection are full. (2) The thread keeps the lock of the stream. The main thread needs that
  lock to answer a ping, so it no longer reads, and its timeout does not run. (3) The leader drops zk1 after syncLimit.
  (4) zk1 keeps its role and its clients, which get no answers until their own timeout ends the connection.
history:
  issue: ZOOKEEPER-4074
  title: A follower whose send hangs serves without a leader
  breaks: servers-equal
  harm: serviceDown
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 200ms
processes:
  boot: 100ms
clients:
  alice:
    servers: [zk1]
    does: [{ at: 3s, create: /a }]
timeline:
  - { at: 3s, hangCall: zk1, call: send, in: Learner.request, for: 10s }
duration: 15s
