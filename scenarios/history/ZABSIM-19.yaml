# yaml-language-server: $schema=../scenario.schema.json
name: zabsim-19
history:
  issue: ZABSIM-19
  title: A leader counts on an observer that acknowledges nothing
  breaks: liveness
  harm: serviceDown
  reproduced: { releases: [3.8.0] }
description: >
  A reconfiguration stops all writes for good when one of three voters fails. (1) An operator gives the observer zk4 a vote.
  (2) zk2 crashes before it has acknowledged that. The leader zk3 now needs three of four new members: zk1, itself and zk4.
  But zk4 acknowledges nothing before the reconfiguration is committed, because it is still an observer. (3) Once per tick
  the leader counts its followers, and it counts zk4 as one of them. So it leads on. Another leader would complete the
  reconfiguration. Releases 3.5.0 and newer have this defect.
ensemble:
  servers: [zk1, zk2, zk3, { name: zk4, role: observer }]
  tickTime: 500ms
  reconfigEnabled: true
  skipACL: true
clients:
  operator:
    servers: [zk3]
    does:
      - { at: 3s, reconfig: { add: 'server.4=zk4:2888:3888;2181' } }
timeline:
  - { when: { event: proposed, since: 3s }, crash: zk2, forGood: true }
duration: 8s
settling: 10s
