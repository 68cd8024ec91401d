name: revalidation-during-a-shutdown
description: >
  A deposed leader has stopped serving, but still answers its observer. It does not know a session of the newer epoch,
  whose client is therefore told that it has expired.
generated: true
ensemble:
  servers:
    - zk1
    - zk2
    - zk3
    - { name: zk4, role: observer }
  tickTime: 200ms
  initLimit: 116
  syncLimit: 20
  maxBatchSize: 1
network:
  latency: { bimodal: { fast: 500us, slow: { uniform: [20ms, 100ms] }, slowShare: 2% } }
disks:
  fsync: { uniform: [20ms, 150ms] }
processes:
  boot: { uniform: [50ms, 150ms] }
  stage: { uniform: [0s, 2ms] }
clients:
  alice:
    session: 401ms
    disableAutoWatchReset: true
    afterExpiry: stop
    start: 2720ms
    does:
      - { at: 3s, create: /a, data: '{client}-{n}' }
  tina:
    session: 4s
    does:
      - { delete: /jobs/job }
  xavier:
    session: 4s
    does:
      - { everySession: true, create: /e, data: '{client}-{n}' }
      - { everySession: true, create: /e/a, data: '{client}-{n}' }
timeline:
  - { at: 1200ms, partition: [leader, rest] }
  - { at: 1200ms, disconnect: [followers, leader], told: first }
  - { at: 3400ms, crash: leader, restartAfter: 0s }
duration: 3500ms
settling: 205s
