# yaml-language-server: $schema=../../scenario.schema.json
name: zabsim-41
description: >
  A follower drops a request, and answers later ones. (1) Alice creates an ephemeral znode, which makes her local session
  a global one. (2) She moves to the other follower before that is committed, and the leader says that her session is
  valid. (3) LearnerSessionTracker.touchSession does not know it yet, so ZooKeeperServer.submitRequestNow drops her
  request, and keeps the connection open.
history:
  issue: ZABSIM-41
  title: A follower drops a request, and answers later ones
  breaks: requests-answered
  harm: wrongAnswer
ensemble:
  servers: [zk1, zk2, zk3]
  localSessionsEnabled: true
  localSessionsUpgradingEnabled: true
clients:
  alice:
    servers: [zk1, zk2]
    session: 20s
    does:
      - { at: 4s, create: /alice, ephemeral: true }
      - { at: 6500ms, get: / }
      - { at: 9s, get: / }
timeline:
  - { at: 3900ms, slowDisk: all, fsync: 3s, for: 1s }
  - { at: 4100ms, disconnect: [alice, all] }
duration: 10s
