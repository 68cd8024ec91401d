# yaml-language-server: $schema=../scenario.schema.json
name: zabsim-1
description: >
  An acknowledgement still counts after its txn was truncated. (1) Alice writes. zk1 logs the txn and
  acknowledges it, while the disk of the leader zk3 is stalled and zk2 gets no packets. (2) zk1 loses its
  connection to the leader and reconnects. The txn is not committed yet, so the leader does not count it as
  part of its history and tells zk1 to truncate it. zk1 does so and crashes. (3) The leader's disk works
  again. The leader's own acknowledgement and the earlier one from zk1 are a quorum, so it commits the txn
  and answers Alice, although no other server has the txn. (4) The leader crashes. The other two servers
  elect one of themselves, and Alice's write is lost. All releases from 3.0.0 on have this defect.
history:
  issue: ZABSIM-1
  title: An acknowledged txn is truncated and still counts
  breaks: nothing-committed-lost
  harm: dataLost
  reproduced: { releases: [3.8.0, 3.9.5] }
  report: scenarios/history/README.md#zabsim-1
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 500ms
processes:
  boot: 100ms
clients:
  alice:
    servers: [zk3]
    does:
      - { at: 4s, create: /order, data: paid }
timeline:
  - { at: 3s, stallDisk: zk3, until: { event: crashed, on: zk1 } }
  - { at: 3s, partition: [zk3, zk2], oneWay: true, until: { event: crashed, on: zk3 } }
  - { when: { event: delivered, on: zk3, with: { packet: ACK }, since: 4s }, disconnect: [zk1, zk3] }
  - { when: { event: logTruncated, on: zk1 }, crash: zk1, restartAfter: 2s }
  - { when: { event: crashed, on: zk1 }, after: 200ms, crash: zk3, power: lost, restartAfter: 5s }
duration: 15s
expect:
  - { event: logTruncated, on: zk1 }
