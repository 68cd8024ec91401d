# Right:   with seed why-1/0, ▶ is on zk1's ACK of NEWLEADER, which the run without ZOOKEEPER-3911 sends only after a flush.
# Wrong:   ▶ on "zk1 wrote currentEpoch 2". The passing run has the same step.
release: 3.4.13
generated: true
ensemble:
  servers: [zk1, zk2]
  tickTime: 1s
  syncLimit: 2
processes:
  boot: { uniform: [50ms, 150ms] }
dns:
  publishAfter: 0s
  cache: 5s
  negativeCache: 0s
clients:
  walter:
    session: 800ms
    does:
      - { create: '/{client}-{n}' }
timeline:
  - { at: 1s, restart: zk1 }
  - { then: 0s, partition: [zk1, zk2] }
duration: 2200ms
