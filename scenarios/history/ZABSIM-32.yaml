# yaml-language-server: $schema=../scenario.schema.json
name: zabsim-32
description: >
  A former leader never joins again. (1) zk3 leads, and is cut off from zk1 and zk2 when it proposes a fourth voter.
  (2) zk1 and zk2 elect a leader, and know nothing of that proposal. (3) The network heals. zk3 and zk4 hear that zk1 and
  zk2 have a leader. But FastLeaderElection.getVoteTracker also asks for a quorum of the proposed members, which is three
  of four. So both go on looking, and the ensemble cannot lose another server. Releases since 3.5.0 have this defect.
history:
  issue: ZABSIM-32
  title: A server that has proposed members in vain cannot join
  breaks: servers-equal
  harm: serviceDown
  reproduced: { releases: [3.8.0, 3.9.4] }
ensemble:
  servers: [zk1, zk2, zk3, { name: zk4, joins: true }]
  tickTime: 500ms
  reconfigEnabled: true
  skipACL: true
clients:
  operator:
    servers: [zk3]
    start: 2s
    does:
      - { at: 3s, reconfig: { add: 'server.4=zk4:2888:3888;2181' } }
timeline:
  - { at: 2950ms, partition: [[zk1, zk2], [zk3, zk4]], for: 5s }
  - { at: 7s, disconnect: [[zk1, zk2], [zk3, zk4]] }
duration: 9s
settling: 20s
