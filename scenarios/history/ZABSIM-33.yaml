# yaml-language-server: $schema=../scenario.schema.json
name: zabsim-33
description: >
  A TRUNC leaves a txn that was never committed. (1) zk1 joins late and gets a snapshot, so its log is empty. (2) The
  leader proposes /stray, which only zk1 and the leader log. (3) The other three elect a leader, which tells zk1 to
  truncate its log to the zxid of the snapshot. (4) FileTxnLog.truncate looks for the first txn with at least that zxid,
  and cuts the file behind it. That txn is the create, so zk1 alone has /stray from now on. Releases since 3.4.0 have
  this defect.
history:
  issue: ZABSIM-33
  title: A TRUNC after a SNAP keeps one txn too many
  breaks: committed-logs-agree
  harm: wrongAnswer
  reproduced: { releases: [3.8.0, 3.9.4] }
ensemble:
  servers: [zk1, zk2, zk3, zk4, zk5]
  tickTime: 500ms
  syncLimit: 2
startLater: [zk1]
clients:
  alice:
    servers: [zk5]
    session: 10s
    does:
      - { at: 2s, create: /app }
      - { at: 4s, create: /stray }
timeline:
  - { at: 2500ms, restart: zk1 }
  - { at: 3950ms, partition: [[zk1, zk5], [zk2, zk3, zk4]], for: 500ms }
  - { at: 4200ms, crash: [zk1, zk5], power: lost }
  - { at: 7s, restart: zk1 }
duration: 9s
settling: 20s
