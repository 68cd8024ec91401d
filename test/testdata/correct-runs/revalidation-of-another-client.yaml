name: revalidation-of-another-client
description: >
  A follower takes the leader's late answer for one client as that for another, who has begun to close the same
  session in the meantime. ZooKeeper does the same.
generated: true
ensemble:
  servers:
    - { name: zk4, id: 4 }
    - { name: zk5, id: 5 }
clients:
  mover:
    session: 1500ms
    does:
      - { at: 500ms, set: /news, data: '{client}-{n}' }
timeline:
  - { when: { event: answered, on: mover }, disconnect: [mover, all] }
  - { then: 1124ms, disconnect: [mover, all] }
  - { at: 2500ms, hold: [all, zk4], oneWay: true }
  - { then: 695ms, disconnect: [mover, all] }
  - { then: 465ms, disconnect: [mover, all] }
  - { then: 0s, expire: mover }
  - { then: 38ms, crash: leader, restartAfter: 143ms }
duration: 4s
settling: 6m
