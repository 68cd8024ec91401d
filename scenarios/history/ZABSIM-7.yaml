# yaml-language-server: $schema=../scenario.schema.json
name: zabsim-7
history:
  issue: ZABSIM-7
  title: A snapshot contains a truncated txn
  breaks: committed-logs-agree
  harm: wrongAnswer
  reproduced: { releases: [3.8.0, 3.9.5] }
  report: scenarios/history/README.md#zabsim-7
description: >
  A snapshot contains txns that were truncated later. The leader zk3 is cut off from the other servers.
  Alice is still connected to it, and it logs her writes without any acknowledgement. (1) zk3 starts a
  snapshot in a separate thread and names it after the last committed zxid. (2) zk3 steps down. It then
  applies the rest of its log to its tree, including the uncommitted txns. (3) The snapshot is still being
  written, so it contains them too. (4) zk2 leads and tells zk3 to truncate its log. By its name, the
  snapshot is older than the truncated txns, so it stays. zk3 reads its tree from it and has znodes that no
  other server has. Releases since ZOOKEEPER-2845 was repaired have this defect: 3.4.12 to 3.4.14 and 3.5.4
  and newer.
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 500ms
  syncLimit: 2
  snapCount: 10
processes:
  boot: 100ms
clients:
  alice:
    servers: [zk3]
    session: 10s
    does:
      - { at: 2s, create: /a } # the snapshot is still in this part of the tree when zk3 steps down
      - { at: 2s, create: /b }
      - { backToBack: 70, from: 2s, times: 70, create: /a/node-, sequential: true }
      - { backToBack: 12, from: 4100ms, times: 12, create: /b/stray-, sequential: true }
timeline:
  - { at: 4s, partition: [[zk3], [zk1, zk2]], for: 3s }
  - { at: 4s, disconnect: [[zk1, zk2], zk3], told: first }
  - when: { event: snapshotStarted, on: zk3, since: 4s }
    slowCpu: zk3
    stage: { uniform: [1500ms, 2500ms] }
    until: { event: stoppedServing, on: zk3 }
duration: 10s
settling: 10s
expect:
  - { event: truncated, on: zk3 }
