# yaml-language-server: $schema=../../scenario.schema.json
name: zabsim-43
description: >
  A damaged old record keeps a follower out. (1) zk1 is down, and misses more txns than the leader keeps in memory. (2) A
  bit flips in the leader's log. (3) The leader reads its log for a DIFF. TxnLogProposalIterator.next returns an empty
  proposal for the damaged record, so LearnerHandler ends with a NullPointerException. (4) zk1 tries again and again,
  and the leader never sends a SNAP. Before 3.9.2, that method returns the last sound proposal instead.
history:
  issue: ZABSIM-43
  title: A damaged old record keeps a follower out
  breaks: servers-equal
  harm: serviceDown
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 200ms
  maxNotificationInterval: 2s
  # With 0, the size of the log is no reason for a SNAP.
  snapshotSizeFactor: 0
network:
  latency: 10ms
processes:
  boot: 100ms
clients:
  alice:
    servers: [zk2]
    does: [{ every: 1ms, from: 3s, times: 1000, set: /, data: x }]
timeline:
  - { at: 2500ms, crash: zk1, restartAfter: 3s }
  - { at: 3200ms, flipBit: leader }
duration: 7s
