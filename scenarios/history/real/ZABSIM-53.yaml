# yaml-language-server: $schema=../../scenario.schema.json
name: zabsim-53
description: >
  A server serves znodes that were never committed. (1) The leader zk3 is cut off, and logs writes that nobody else gets.
  They fill more than one log file. (2) The next leader sends it a TRUNC. (3) FileTxnLog.truncate cannot delete one of
  the later files. It logs "Unable to truncate", and returns true. (4) zk3 loads its tree from the log again, with the
  txns of that file, and serves it.
history:
  issue: ZABSIM-53
  title: A TRUNC ignores a log file that it cannot delete
  breaks: servers-equal
  harm: wrongAnswer
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 200ms
  snapCount: 12
processes:
  boot: 100ms
clients:
  alice:
    servers: [zk3]
    does:
      - { every: 50ms, until: 1500ms, create: /early-, sequential: true }
      - { every: 5ms, from: 1500ms, times: 30, create: /stray-, sequential: true }
timeline:
  - { at: 1500ms, partition: [zk3, [zk1, zk2]], for: 2500ms }
  - { at: 1500ms, failCall: zk3, call: delete, in: FileTxnLog.truncate }
duration: 6s
settling: 10s
