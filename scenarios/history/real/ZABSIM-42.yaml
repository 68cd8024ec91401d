# yaml-language-server: $schema=../../scenario.schema.json
name: zabsim-42
description: >
  A txn whose write has failed reaches the log later. (1) The leader zk3 is cut off, and cannot write the txn that
  creates /ghost. (2) Its role ends, but FileTxnLog.commit has left the txn in the buffer of logStream. (3) zk3 follows a
  new leader, which sees nothing to truncate. The next flush writes the old txn too. (4) zk3 restarts and replays it, so
  it has a znode that no other server has.
history:
  issue: ZABSIM-42
  title: A txn whose write has failed reaches the log later
  breaks: committed-logs-agree
  harm: wrongAnswer
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 500ms
processes:
  boot: 100ms
clients:
  alice:
    servers: [zk3]
    session: 10s
    does: [{ at: 3100ms, create: /ghost }]
  bob:
    servers: [zk1]
    start: 9s
    does: [{ at: 9s, create: /later }]
timeline:
  - { at: 3s, partition: [[zk1, zk2, bob], [zk3, alice]], for: 4s }
  - { at: 3s, failWrites: zk3, for: 3s }
  - { at: 11s, crash: zk3, restartAfter: 0s }
duration: 13s
settling: 10s
