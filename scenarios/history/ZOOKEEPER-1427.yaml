# yaml-language-server: $schema=../scenario.schema.json
name: zookeeper-1427
description: >
  A server writes each new epoch into the file that has the old one, and opening that file empties it. (1) The
  disk of zk1 is full. (2) The others restart, so there is a new epoch. zk1 empties its file acceptedEpoch,
  and cannot write the new value. (3) zk1 restarts. It finds no number in the file, and exits at every start
  until an operator repairs the file, although its disk has room again. A crash during the write does the
  same. Releases 3.4.0 to 3.4.3 have this defect. Later ones write another file and rename it.
history:
  issue: ZOOKEEPER-1427
  title: An epoch file is left empty
  breaks: crash-recovery
  harm: serviceDown
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 500ms
disks: { halfWrittenFiles: true }
timeline:
  - { at: 2s, fullDisk: zk1, until: 4s }
  - { at: 2.1s, crash: zk3, restartAfter: 200ms }
  - { at: 2.1s, crash: zk2, restartAfter: 200ms }
  - { at: 3.9s, crash: zk1, restartAfter: 500ms }
settling: 10s
duration: 5s
