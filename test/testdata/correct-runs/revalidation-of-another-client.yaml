name: revalidation-of-another-client
description: >
  A follower asks the leader whether a session is valid, and the answer is delayed. Meanwhile a second client begins to
  close the session, and connects to this follower. The follower accepts it with the old answer, as in ZooKeeper.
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
