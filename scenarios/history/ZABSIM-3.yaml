# yaml-language-server: $schema=../scenario.schema.json
name: zabsim-3
description: >
  A server replays a log in which txns are missing. (1) zk1 has written many txns to several log files and
  not flushed them when it loses power. The operating system had written a part of each file to disk, so the
  end of one file is missing and the beginning of the next one is there. (2) zk1 starts and replays
  everything that it finds. It reports the last txn, so the leader does not send the missing ones. Clients
  of zk1 see a tree that never existed. The txns after the gap had not been acknowledged, so zk1 could have
  dropped them. Releases up to 3.9.3 do this. Since 3.9.4 such a server refuses to start until its data is deleted.
history:
  issue: ZABSIM-3
  title: A server replays a log with a gap
  breaks: committed-logs-agree
  harm: wrongAnswer
  reproduced: { releases: [3.8.0, 3.9.5] }
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 500ms
  snapCount: 4
disks: { holesInLogs: true }
processes:
  boot: 100ms
clients:
  alice:
    servers: [zk3]
    does:
      - { at: 2s, create: /app }
      - { at: 3s, set: /app } # the next writes pile up during its fsync
      - { backToBack: 30, from: 3100ms, times: 30, create: /app/entry-, sequential: true }
timeline:
  - { at: 2900ms, slowDisk: zk1, fsync: 300ms, for: 600ms }
  - { at: 2900ms, stallDisk: [zk2, zk3], for: 600ms } # nothing is committed, so no snapshot covers the gap
  - { at: 3500ms, crash: zk1, power: lost, lose: some, restartAfter: 500ms }
duration: 6s
settling: 10s
