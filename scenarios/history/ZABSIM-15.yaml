# yaml-language-server: $schema=../scenario.schema.json
name: zabsim-15
history:
  issue: ZABSIM-15
  title: An observer that gets a vote acknowledges txns that it has not logged
  breaks: nothing-committed-lost
  harm: dataLost
  reproduced: { releases: [3.8.0] }
description: >
  A write that succeeded is lost when an observer gets a vote. (1) zk1 is cut off, and the observer zk4 is down. Alice's
  write is on the disks of zk2 and zk3. (2) An operator replaces zk2 by zk4. The leader zk3 proposes the members zk1, zk3
  and zk4. It cannot commit them without zk1 or zk4, and loses its quorum. (3) zk4 starts, and zk3 leads again. Because zk4
  gets a vote, its ACK of NEWLEADER completes the quorum. But it has the write only in memory, and forgets it when it
  becomes a follower. (4) zk3 crashes, and zk1 is back. zk1 and zk4 are a quorum of the new members, and neither has the
  write. Releases 3.5.3 and newer have this defect. Earlier ones take a snapshot at each NEWLEADER.
ensemble:
  servers: [zk1, zk2, zk3, { name: zk4, role: observer }]
  tickTime: 500ms
  syncLimit: 2
  reconfigEnabled: true
  skipACL: true
processes:
  boot: 100ms
clients:
  alice:
    servers: [zk3]
    does:
      - { at: 3100ms, create: /paid }
  operator:
    servers: [zk3]
    does:
      - { at: 3200ms, reconfig: { add: 'server.4=zk4:2888:3888;2181', remove: '2' } }
timeline:
  - { at: 3s, crash: zk4 }
  - { at: 3s, partition: [[zk1], [zk2, zk3, zk4]], until: { event: reconfigured, on: zk4, since: 5s } }
  - { at: 5s, restart: zk4 }
  - { when: { event: reconfigured, on: zk4, since: 5s }, crash: zk3, restartAfter: 3s }
duration: 10s
settling: 10s
expect:
  - { answers: ok, client: alice, times: 1 }
