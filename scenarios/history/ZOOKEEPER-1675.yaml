# yaml-language-server: $schema=../scenario.schema.json
name: zookeeper-1675
description: >
  The leader answers a sync without asking a quorum whether it still leads. (1) The network between the
  leader and its followers fails. The followers notice it and elect one of themselves. The old leader has
  half-open connections and does not notice it before syncLimit. (2) Bob writes at the new leader and gets
  an answer. (3) Alice is still connected to the old leader. She syncs, and the leader answers at once,
  because it has no outstanding proposals. Then she reads, and gets the old data. The documentation says
  that sync is not a quorum operation, so other scenarios report this as a known gap. This one counts it as
  broken. All releases from 3.0.0 on have this defect.
history:
  issue: ZOOKEEPER-1675
  title: A sync does not prove that the leader still leads
  breaks: synced-reads
  harm: wrongAnswer
gaps: broken
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 1s
processes:
  boot: 100ms
clients:
  alice:
    servers: [zk3]
    does:
      - { at: 6s, sync: /news }
      - { at: 6s, get: /news }
  bob:
    servers: [zk1, zk2]
    does:
      - { at: 2s, create: /news, data: old }
      - { every: 500ms, from: 4s, until: 6s, set: /news, data: new }
timeline:
  - { at: 3s, partition: [[zk3], [zk1, zk2]] }
  - { at: 3s, disconnect: [[zk1, zk2], zk3], told: first }
duration: 10s
expect:
  - { leader: any, from: 3s, until: 4s, text: the other two servers elect a leader }
  - { answers: ok, to: set, client: bob, until: 6s }
  - event: stoppedServing
    on: zk3
    from: 6s
    until: 10s
    text: the old leader serves until syncLimit has passed
