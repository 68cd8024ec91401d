# yaml-language-server: $schema=../../scenario.schema.json
name: zabsim-40
description: >
  An observer serves a fuzzy tree. (1) zk4 takes a snapshot while it applies txns that it has not yet logged. (2) It
  crashes, and loads that snapshot. (3) It gets these txns in a DIFF. Learner.syncWithLeader starts to serve before it
  hands them to the CommitProcessor, so for a moment the tree has some of their effects, but an older zxid.
history:
  issue: ZABSIM-40
  title: An observer serves a fuzzy tree
  breaks: committed-logs-agree
  harm: wrongAnswer
  reproduced: { releases: [3.9.4] }
ensemble:
  servers: [zk1, zk2, zk3, { name: zk4, role: observer }]
  tickTime: 500ms
  snapCount: 4
clients:
  alice:
    servers: [zk1]
    does: [{ every: 2ms, from: 3s, times: 200, create: '/a-{n}' }]
timeline:
  - { at: 2s, slowDisk: zk4, fsync: 100ms }
  - { at: 3s, slowCpu: zk4, stage: { uniform: [0s, 3ms] } }
  - { when: { event: snapshotWritten, on: zk4, since: previous }, crash: zk4, restartAfter: 0s }
duration: 6s
