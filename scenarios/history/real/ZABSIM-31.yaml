# yaml-language-server: $schema=../../scenario.schema.json
name: zabsim-31
description: >
  A server applies an old txn once more after its role has ended, and keeps these old data. (1) zk1 is slow, and its
  CommitProcessor has taken the first of several writes to /price. (2) zk1 loses its leader. CommitProcessor.shutdown
  does not wait for that thread. (3) ZooKeeperServer.shutdown applies the rest of the log to the tree. (4) The thread
  applies its write. zk1 joins again with the newest zxid, so the leader sends it nothing.
history:
  issue: ZABSIM-31
  title: A server applies an old txn again after its role has ended
  breaks: committed-logs-agree
  harm: wrongAnswer
  reproduced: { releases: [3.8.0] }
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 500ms
clients:
  alice:
    servers: [zk3]
    does:
      - { at: 1500ms, create: /price }
      - { backToBack: 8, from: 2s, times: 8, set: /price, data: '{n}' }
timeline:
  - { at: 1900ms, slowCpu: zk1, stage: { uniform: [10ms, 100ms] }, for: 500ms }
  - { at: 2020ms, disconnect: [zk1, zk3] }
duration: 3s
