# yaml-language-server: $schema=../scenario.schema.json
name: zookeeper-335
description: >
  A new leader chooses the epoch after that of its last txn, and epochs are not stored anywhere else. (1)
  zk3 leads epoch 1 with the follower zk2. Its first txn, 0x100000001, creates Alice's session. zk3 is cut
  off at that moment, so only its own log contains the txn. (2) zk1 is back and elects zk2. zk2 has followed
  epoch 1 but has no txn of it, so it leads epoch 1 too. Its txn 0x100000001 creates Bob's session, and is
  committed. (3) zk3 returns and reports 0x100000001. The new leader finds that zxid in its own history and
  sends only the txns after it. zk3 now has Alice's session instead of Bob's, and no server ever notices,
  because servers compare only zxids. Releases up to 3.3.6 have this defect. Since 3.4.0 a follower stores
  every epoch that it accepts, and a new leader asks a quorum for the highest one.
history:
  issue: ZOOKEEPER-335
  title: Two leaders in one epoch
  breaks: one-leader-per-epoch
  harm: wrongAnswer
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 500ms
clients:
  alice:
    servers: [zk3]
    start: 1s
  bob:
    servers: [zk2]
    start: 5s
    does:
      - { at: 5s, create: /from-bob }
timeline:
  - { at: 0s, isolate: zk1, until: { event: proposed } }
  - { when: { event: proposed }, isolate: zk3, for: 5s }
settling: 15s
duration: 8s
