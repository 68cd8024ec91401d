# yaml-language-server: $schema=../../scenario.schema.json
name: zabsim-39
description: >
  An empty log file hides synced txns. (1) zk1 rolls its log, which syncs nothing, and begins the next file. (2) It
  loses power. The end of the old file is lost, but the header of the new one has reached the disk. (3) zk1 logs the lost
  txns again, in a file whose name has a lower zxid than the empty one. (4) It starts from a later snapshot.
  FileTxnIterator.init begins at the last file whose name is below that snapshot, which is the empty one. Few seeds
  show it, because a loss of power mostly takes a new log file as a whole. No such seed is known for this build.
generated: true
history:
  issue: ZABSIM-39
  title: An empty log file hides synced txns
  breaks: nothing-committed-lost
  reproduced: { releases: [3.9.4] }
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 1s
  initLimit: 22
  syncLimit: 4
  snapCount: 16
  snapshotSizeFactor: 0.9
  preAllocSize: 0B
  dbAutocreate: false
network:
  latency: { exponential: { mean: 1ms, min: 200us } }
  jitter: { exponential: { mean: 1ms } }
  loss: 0.2%
  bursts: { every: 11s, for: 127ms }
disks:
  fsync: { uniform: [20ms, 150ms] }
  throughput: 14MiB/s
processes:
  boot: { uniform: [50ms, 150ms] }
  stage: { uniform: [0s, 2ms] }
clients:
  alice:
    session: 2s
    disableAutoWatchReset: true
    afterExpiry: stop
    start: 1763ms
    does:
      - { create: /a, data: '{client}-{n}' }
      - { create: /b, data: '{client}-{n}' }
      - { create: /c, data: '{client}-{n}' }
      - { every: 375ms, from: 752ms, times: 6, create: /a, data: '{client}-{n}' }
      - {
          every: { exponential: { mean: 1315ms, min: 1ms } },
          from: 1879ms,
          times: 6,
          create: /a/lock-,
          data: '{client}-{n}',
          ephemeral: true,
          sequential: true,
        }
      - {
          every: { exponential: { mean: 311ms, min: 1ms } },
          from: 2302ms,
          times: 6,
          children: /a,
          watch: true,
        }
  walter:
    session: 2s
    does:
      - { every: 407ms, from: 500ms, times: 25, delete: /t/x }
      - { every: 407ms, from: 500ms, times: 25, set: /, data: '{client}-{n}' }
      - { every: 407ms, from: 500ms, times: 25, delete: /t }
      - { every: 407ms, from: 500ms, times: 25, create: /t, data: '{client}-{n}' }
      - { every: 407ms, from: 500ms, times: 25, create: /t/x, data: '{client}-{n}' }
timeline:
  - { at: 500ms, slowCpu: zk1, stage: { uniform: [0s, 28ms] } }
  - { at: 1s, restart: zk1 }
  - {
      when: { event: snapshotTaken, on: zk1, count: 2, since: previous },
      crash: zk1,
      power: lost,
      lose: torn,
      restartAfter: 0s,
    }
  - {
      when: { event: snapshotWritten, on: zk1, since: previous },
      after: 5ms,
      crash: zk1,
      power: lost,
      restartAfter: 0s,
    }
  - {
      when: { event: snapshotTaken, on: zk1, count: 3, since: previous },
      after: 2ms,
      crash: zk1,
      power: lost,
      restartAfter: 0s,
    }
  - { at: 0s, disconnect: [zk3, all], told: nobody, until: next }
  - {
      when: { event: snapshotStarted, on: zk3, count: 2 },
      crash: majority,
      power: lost,
      lose: torn,
      restartAfter: 1s,
    }
duration: 7s
settling: 202600ms
