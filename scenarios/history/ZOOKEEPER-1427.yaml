# yaml-language-server: $schema=../scenario.schema.json
name: zookeeper-1427
description: >
  A server writes each new epoch into the file that has the old one, and opening that file empties it. (1) The
  disk of zk1 is full when a leader has been elected. (2) zk1 empties its file acceptedEpoch, and cannot write
  the new epoch. (3) zk1 restarts. It finds no number in the file, and exits at every start until an operator
  repairs the file, although its disk has room again. A crash during the write does the same. Releases 3.4.0
  to 3.4.3 have this defect. Later ones write another file and rename it.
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
  - when: { event: elected, on: zk1 }
    fullDisk: zk1
    for: 200ms
  - when: { event: writeFailed, on: zk1 }
    crash: zk1
    restartAfter: 500ms
settling: 10s
duration: 4s
