# yaml-language-server: $schema=../scenario.schema.json
name: failing-candidate
description: >
  Of five servers, slave03 is down, and slave04 reaches only master01. slave04 has the best vote, which master01 passes
  on when slave01 and slave02 start. These two and master01 are a healthy majority.
release: 3.4.13
ensemble: { servers: [master01, slave01, slave02, slave03, slave04] }
startLater: [slave01, slave02, slave03]
clients:
  alice: { servers: [master01, slave01, slave02] }
timeline:
  - { at: 2s, partition: [[slave04], [slave01, slave02]] }
  - { at: 3s, restart: [slave01, slave02] }
duration: 10m
expect:
  - {
      event: elected,
      on: master01,
      with: { leader: slave04 },
      from: 3s,
      atLeast: 4,
      text: slave04 wins again and again,
    }
  - { leader: any, from: 3s, times: 0, text: no leader is established for almost ten minutes }
  - { promise: majority-serves, is: broken }
