# yaml-language-server: $schema=../scenario.schema.json
name: zabsim-9
description: >
  One failed write hides everything that a server logs after it. (1) The disk of zk1 is full for a moment.
  zk1 cannot log a write, leaves its leader and joins again. Its log file now ends with a part of that write,
  and zk1 continues behind it in the same file. (2) zk2 crashes. All writes now need zk1, which logs,
  flushes and acknowledges them. (3) zk3 crashes, and zk1 restarts. It reads its log up to the incomplete
  record and takes it for the end of the file. (4) zk1 and zk2 elect a leader without the writes. Releases
  3.4.9 to 3.4.14 and 3.5.3 and newer have this defect. Earlier releases exit after a failed write, and a
  restarted server begins a new file.
history:
  issue: ZABSIM-9
  title: Txns are logged behind a partial record
  breaks: nothing-committed-lost
  harm: dataLost
  reproduced: { releases: [3.8.0, 3.9.5] }
  report: scenarios/history/README.md#zabsim-9
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 500ms
processes:
  boot: 100ms
clients:
  alice:
    servers: [zk3]
    does:
      - { at: 2s, create: /big, size: 20000B }
      - { at: 4s, create: /paid }
timeline:
  - { at: 2s, fullDisk: zk1, until: { event: writeFailed, on: zk1 } }
  - { at: 3500ms, crash: zk2 }
  - { at: 5s, crash: [zk1, zk3] }
  - { at: 5s, restart: [zk1, zk2] }
duration: 8s
