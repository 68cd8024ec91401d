# yaml-language-server: $schema=../scenario.schema.json
name: zookeeper-1653
description: >
  A follower adopts a leader's history in two steps: first it writes the data, then the epoch, to a file of
  its own. (1) zk3 was away when epoch 1 began. It comes back and gets a snapshot. (2) It crashes after it
  has saved the snapshot and before it has written the epoch file. Its data are complete, and newer than its
  epoch file. (3) zk3 takes this for corruption and exits at every start until an operator repairs the file.
  A second server in this state would cost the quorum. Releases 3.4.0 to 3.4.5 have this defect, and so do
  all releases since 3.5.0, in the moment before the epoch file is written. The servers of `repaired` then
  enter the epoch of their data, because they had accepted that epoch, and the data came from its leader.
history:
  issue: ZOOKEEPER-1653
  title: A crash between writing the data and their epoch
  breaks: crash-recovery
  harm: serviceDown
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 500ms
  cnxTimeout: 200ms # in old releases, votes wait while a server connects to one that is cut off
  snapshotSizeFactor: -1
clients:
  alice:
    servers: [zk1, zk2]
    does:
      - { at: 1s, create: /app }
timeline:
  - { at: 0s, isolate: zk3, until: 2s }
  - when: { event: snapshotWritten, on: zk3, since: 2s }
    crash: zk3
    restartAfter: 500ms
settling: 10s
duration: 4s
