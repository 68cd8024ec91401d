# yaml-language-server: $schema=../scenario.schema.json
name: zabsim-24
description: >
  With autopurge, a server deletes its last snapshot that is on the disk. Snapshots are not fsynced, and the operating
  system takes half a minute to write them. (1) zk1 gets busy just before its hourly purge, and takes a snapshot every
  second. (2) PurgeTxnLog.purge keeps the three newest snapshots, as autopurge.snapRetainCount says. All three are only in
  memory. (3) zk1 loses power, and with it all its snapshots. The log is still there, but begins too late. zk1 refuses to
  start until an operator deletes its data. Releases since 3.4.0 have this defect. The servers of `repaired` keep
  one snapshot more if the others are too new.
history:
  issue: ZABSIM-24
  title: Autopurge deletes the last snapshot that is on the disk
  breaks: crash-recovery
  harm: serviceDown
  reproduced: { releases: [3.8.0, 3.9.4] }
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 10s
  snapCount: 20
  purgeInterval: 1h
clients:
  alice:
    does:
      - { every: 50ms, from: 3595s, create: /app-, sequential: true }
timeline:
  - { at: 3601s, crash: zk1, power: lost, lose: all, restartAfter: 500ms }
duration: 3602s
