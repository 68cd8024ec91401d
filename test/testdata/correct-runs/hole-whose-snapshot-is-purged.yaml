name: hole-whose-snapshot-is-purged
description: >
  A SNAP leaves a hole in a log file of zk3. A purge deletes that snapshot and keeps the file, so nothing shows the hole.
release: repaired
inspections: 20
generated: true
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 200ms
  snapCount: 10
  purgeInterval: 2s
processes:
  boot: { uniform: [50ms, 150ms] }
clients:
  newcomer:
    start: 500ms
    does:
      - { every: 320ms, times: 24, set: / }
timeline:
  - { at: 600ms, disconnect: [[zk1, zk2], zk3], told: first }
  - { then: 0s, partition: [[zk1, zk2], zk3], for: 2s }
  - { when: { event: epochWritten, with: { file: currentEpoch }, on: zk3, since: 2s }, disconnect: [zk3, all] }
  - { when: { event: serving, on: zk3, since: 2s }, after: 500ms, crash: leader }
  - { at: 9s, crash: all }
duration: 10s
