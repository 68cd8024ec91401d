# yaml-language-server: $schema=../scenario.schema.json
name: zabsim-35
description: >
  With local sessions, a write takes effect after the end of its session. (1) The holder of a lock writes, and its
  follower forwards the write on a connection that stands still. (2) The session expires, and another client takes the
  lock and writes. (3) The old write reaches the leader. LeaderSessionTracker.checkSession does not know the session any
  more, takes it for a local one of the follower, and accepts the write. Without local sessions, it fails with
  SESSIONEXPIRED. Releases since 3.5.0 have this defect.
history:
  issue: ZABSIM-35
  title: With local sessions, a write outlives its expired session
  breaks: sessions-and-ephemerals
  harm: wrongAnswer
  reproduced: { releases: [3.8.0, 3.9.4] }
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 500ms
  syncLimit: 10
  localSessionsEnabled: true
  localSessionsUpgradingEnabled: true
clients:
  holder:
    servers: [zk1]
    session: 1s
    afterExpiry: stop
    does:
      - { at: 2s, create: /data }
      - { at: 2s, create: /lock, ephemeral: true }
      - { at: 3s, set: /data, data: stale }
  successor:
    servers: [zk2]
    does:
      - { at: 5s, create: /lock, ephemeral: true }
      - { at: 5s, set: /data, data: fresh }
timeline:
  - { at: 2900ms, hold: [zk1, zk3], oneWay: true, for: 3s }
duration: 7s
