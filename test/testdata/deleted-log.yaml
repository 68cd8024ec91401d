# The fuzzer found this run and shrank it. With the seed 1/10, its failure becomes likely at one moment.
name: nothing-committed-lost
description: 'Breaks nothing-committed-lost: server 1 (zk1) deleted its logs after 0x100000001 at 1.652 s.'
release: ZOOKEEPER-4394
generated: true
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 200ms
  initLimit: 105
  syncLimit: 19
  maxBatchSize: 1
network:
  latency: { exponential: { mean: 1ms, min: 200us } }
  loss: 0.2%
disks:
  fsync: { uniform: [20ms, 150ms] }
clocks:
  zk1: { offset: 2s, drift: -118ppm }
processes:
  boot: { uniform: [50ms, 150ms] }
  stage: { uniform: [0s, 20us] }
clients:
  alice:
    session: 1200ms
    afterExpiry: stop
    start: 1s
    does:
      - { create: /a, data: '{client}-{n}' }
  bob:
    session: 600ms
    afterExpiry: stop
    start: 1152ms
    does:
      - { every: { exponential: { mean: 34ms, min: 1ms } }, from: 839ms, until: 1373ms, times: 8, create: /b, data: '{client}-{n}' }
timeline:
  - { when: { event: delivered, with: { packet: ACK }, on: leader }, crash: zk1, afterEffects: 4, restartAfter: 200ms }
duration: 1400ms
settling: 349600ms
