# yaml-language-server: $schema=../scenario.schema.json
name: zookeeper-4269
description: >
  A server writes a new epoch to currentEpoch.tmp, and then renames that file. (1) zk3 was away when epoch 1
  began. It comes back, and saves a snapshot of the leader. (2) Its disk fails, so currentEpoch.tmp is not
  renamed. (3) zk3 restarts. Its data are newer than its epoch file, so it exits at every start, although the
  right epoch is on its disk. Since 3.5.10, 3.6.3 and 3.7.1 a server reads currentEpoch.tmp in this case. It
  still does not start if it has crashed before it wrote that file: see ZOOKEEPER-1653.
history:
  issue: ZOOKEEPER-4269
  title: The new epoch file is not renamed
  breaks: crash-recovery
  harm: serviceDown
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 500ms
  cnxTimeout: 200ms # in old releases, votes wait while a server connects to one that is cut off
  snapshotSizeFactor: -1
disks: { halfWrittenFiles: true }
clients:
  alice:
    servers: [zk1, zk2]
    does:
      - { at: 1s, create: /app }
timeline:
  - { at: 0s, isolate: zk3, until: 2s }
  - when: { event: snapshotWritten, on: zk3, since: 2s }
    failWrites: zk3
    for: 200ms
  - when: { event: writeFailed, on: zk3 }
    crash: zk3
    restartAfter: 500ms
settling: 10s
duration: 4s
