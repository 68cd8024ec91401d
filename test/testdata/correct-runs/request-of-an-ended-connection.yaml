name: request-of-an-ended-connection
description: >
  A paused server reads a connect request whose connection a fault has ended in the meantime. It has not refused the
  client.
healthy: { answersWithin: 58ms }
generated: true
ensemble:
  servers:
    - { name: zk3, id: 3 }
processes:
  boot: { uniform: [50ms, 150ms] }
clients:
  alice:
    session: 4s
    start: 500ms
    does:
      - { at: 1s, create: /a, data: '{client}-{n}' }
timeline:
  - { at: 600ms, disconnect: [alice, all] }
  - { at: 1911ms, disconnect: [alice, all] }
  - { at: 1700ms, pause: leader, for: 220ms }
duration: 2100ms
settling: 6m
