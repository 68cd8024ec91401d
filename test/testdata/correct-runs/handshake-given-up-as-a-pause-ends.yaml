name: handshake-given-up-as-a-pause-ends
description: >
  A client gives up a connect request while the leader is paused. The pause ends a moment later, and the application
  hears of the disconnection only 100 ms after that.
healthy: { answersWithin: 67ms }
generated: true
ensemble:
  servers:
    - zk1
    - zk2
    - zk3
    - zk4
    - zk5
    - { name: zk6, role: observer }
processes:
  boot: { uniform: [50ms, 150ms] }
clients:
  alice:
    does:
      - { create: /a, data: '{client}-{n}' }
timeline:
  - { at: 700ms, disconnect: [alice, all] }
  - { at: 1700ms, disconnect: [alice, all] }
  - { at: 1860ms, pause: leader, for: 1933ms }
duration: 4s
settling: 6m
