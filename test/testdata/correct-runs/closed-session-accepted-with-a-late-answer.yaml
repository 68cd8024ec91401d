name: closed-session-accepted-with-a-late-answer
description: >
  A follower with a slow link has asked the leader for a session, which is then closed. Its own client asks for it,
  and the late answer to the first request accepts the second (Learner.pendingRevalidations).
generated: true
ensemble:
  servers:
    - { name: zk2, id: 2 }
    - { name: zk4, id: 4 }
    - { name: zk5, id: 5 }
clients:
  mover:
    servers: [zk2, zk4]
    session: 1500ms
    does:
      - { sync: /news }
timeline:
  - { at: 1500ms, link: [all, zk2], oneWay: true, latency: 389ms }
  - { then: 0s, expire: clients }
  - { then: 0s, expire: clients }
duration: 1700ms
settling: 6m
