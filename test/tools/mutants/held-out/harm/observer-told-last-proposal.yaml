name: observer-told-last-proposal
description: >-
  Both followers restart, one after the other. Then the observer restarts and has to find the leader.
ensemble: { servers: 3, tickTime: 500ms, observers: [zk4] }
clients:
  writer:
    servers: [zk3]
    does:
      - { at: 2500ms, create: /app }
  reader:
    servers: [zk4]
    start: 8s
    does:
      - { at: 10s, get: /app }
timeline:
  - { at: 3s, crash: zk1, restartAfter: 200ms }
  - { at: 5s, crash: zk2, restartAfter: 200ms }
  - { at: 7s, crash: zk4, restartAfter: 200ms }
duration: 11s
expect:
  - { answers: ok, client: reader, text: the observer serves again }
