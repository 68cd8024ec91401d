# yaml-language-server: $schema=../../scenario.schema.json
name: zabsim-52
description: >
  An acknowledged write is lost, because a log folder that cannot be listed counts as empty. (1) zk2 and zk3 commit a
  write, and both stop. (2) zk2 starts again. File.listFiles returns null for its log folder, as it does without free
  file descriptors. (3) Util.sortDataDir turns that into an empty list, so FileTxnIterator.init finds no log, and the
  tree ends with the last snapshot. (4) zk1 and zk2 are a quorum, and neither has the write.
history:
  issue: ZABSIM-52
  title: A log folder that cannot be listed counts as empty
  breaks: nothing-committed-lost
  harm: dataLost
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 200ms
processes:
  boot: 100ms
clients:
  alice:
    servers: [zk3]
    does: [{ at: 3s, create: /paid }]
timeline:
  - { at: 2500ms, crash: zk1 }
  - { at: 4s, crash: [zk2, zk3] }
  - { at: 4500ms, failCall: zk2, call: list, in: FileTxnIterator.init }
  - { at: 5s, restart: [zk1, zk2] }
duration: 8s
settling: 10s
