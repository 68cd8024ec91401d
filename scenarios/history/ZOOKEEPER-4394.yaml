# yaml-language-server: $schema=../scenario.schema.json
name: zookeeper-4394
description: >
  A follower cannot join while clients write. (1) The ACKs from zk2 to the leader zk3 are delayed, so a
  write from Alice is proposed and not committed when zk1 comes back. (2) zk1 gets the proposal and then
  NEWLEADER. It moves all proposals from its list to its log and acknowledges NEWLEADER. (3) The write is
  committed before UPTODATE. zk1 looks for the proposal in its list, which is empty, and a
  NullPointerException ends the follower. It tries again, and under load this may happen again and again.
  Releases 3.5.10, 3.6.3, 3.6.4, 3.7.0 to 3.8.7 and 3.9.0 to 3.9.2 have this defect, which came with the
  first repair of ZOOKEEPER-3911.
history:
  {
    issue: ZOOKEEPER-4394,
    title: A joining follower forgets a proposal before its COMMIT,
    breaks: legal-packets,
    harm: none,
  }
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 500ms
processes:
  boot: 100ms
clients:
  alice:
    servers: [zk3]
    does:
      - { at: 4s, create: /app }
timeline:
  - { at: 3s, crash: zk1 }
  - { at: 3900ms, hold: [zk2, zk3], oneWay: true }
  - { when: { event: proposed, since: 3900ms }, restart: zk1 }
  - { when: { event: newLeaderAcked, on: zk1, since: 3900ms }, hold: [zk1, zk3], oneWay: true, for: 100ms }
  - { when: { event: newLeaderAcked, on: zk1, since: 3900ms }, release: [zk2, zk3] }
duration: 7s
expect:
  - { event: newLeaderAcked, on: zk1, from: 4s }
  - { answers: ok, client: alice, times: 1 }
