# yaml-language-server: $schema=../scenario.schema.json
name: zabsim-18
history:
  issue: ZABSIM-18
  title: A server that synchronizes misses a reconfiguration
  breaks: liveness
  harm: serviceDown
  reproduced: { releases: [3.8.0] }
description: >
  A server does not notice that it has to follow another leader, and no write succeeds any more. (1) zk1 synchronizes with
  the leader zk3, and its disk is slow. Meanwhile alice writes, and an operator changes the quorum port of zk3. (2) zk1 gets
  both txns and their commits. It compares the second commit with its oldest txn, the write, and does not apply the new
  port. (3) A leader that gets another port hands over to another server, here zk2, and commits nothing more. But zk1 still
  follows zk3. Together they are a quorum, so zk3 leads on, and zk2 finds no followers. Releases 3.5.0 and newer have this
  defect.
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 500ms
  reconfigEnabled: true
  skipACL: true
processes: { boot: 100ms }
clients:
  alice:
    servers: [zk3]
    does:
      - { at: 4100ms, create: /before }
  operator:
    servers: [zk3]
    does:
      - { at: 4200ms, reconfig: { add: 'server.3=zk3:2999:3888;2181' } }
timeline:
  - { at: 3s, crash: zk1, restartAfter: 500ms }
  - { when: { event: newLeaderSent, on: zk3, since: 3s }, slowDisk: zk1, fsync: 1s, for: 2s }
duration: 8s
settling: 10s
