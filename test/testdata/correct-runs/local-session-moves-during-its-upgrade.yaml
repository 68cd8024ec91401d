name: local-session-moves-during-its-upgrade
description: >
  A client with a local session asks for an ephemeral znode, and moves to the leader before that has proposed the
  upgrade. The leader does not know the session, and rightly says that it has expired.
generated: true
ensemble:
  servers:
    - zk1
    - { name: zk2, role: observer }
  tickTime: 500ms
  initLimit: 47
  syncLimit: 9
  maxSessionTimeout: 8s
  localSessionsEnabled: true
  localSessionsUpgradingEnabled: true
disks:
  fsync: 200us
clients:
  yvonne:
    session: 8s
    does:
      - { at: 1s, create: /e/a/x, data: '{client}-{n}', ephemeral: true, sequential: true }
timeline:
  - { at: 1s, pause: leader }
  - { at: 1500ms, disconnect: [yvonne, all] }
duration: 2400ms
settling: 356s
