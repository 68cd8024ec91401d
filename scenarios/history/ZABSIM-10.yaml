# yaml-language-server: $schema=../scenario.schema.json
name: zabsim-10
description: >
  Two servers have a write on their disks, and it is lost. (1) zk3 leads, and commits a write with zk2. zk1
  is down. (2) zk2 crashes and zk1 starts. zk3 leads again, and sends the write to zk1, which logs it, enters
  the new epoch and acknowledges its history. (3) zk3 crashes before zk1 gets UPTODATE. The write is in the log
  of zk1, but not in its tree yet, and zk1 votes with the zxid of its tree. (4) zk2 is back. It has the write,
  but zk1 has the newer epoch and is elected. It tells zk2 to truncate its log. Releases 3.5.10, 3.6.3, 3.6.4,
  3.7.0 to 3.8.7 and 3.9.0 to 3.9.2 have this defect, which came with the first repair of ZOOKEEPER-3911.
history:
  issue: ZABSIM-10
  title: A server forgets what it has logged when its leader fails
  breaks: nothing-committed-lost
  harm: dataLost
  reproduced: { releases: [3.8.0] }
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 500ms
processes:
  boot: 100ms
clients:
  alice:
    servers: [zk3]
    does:
      - { at: 3s, create: /paid }
timeline:
  - { at: 2s, crash: zk1 }
  - { at: 4s, crash: zk2 }
  - { at: 4s, restart: zk1 }
  - { when: { event: newLeaderAcked, on: zk1, since: 4s }, crash: zk3 }
  - { when: { event: newLeaderAcked, on: zk1, since: 4s }, restart: zk2 }
duration: 10s
settling: 10s
