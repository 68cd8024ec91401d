name: autopurge
description: The leader of an ensemble dies. Its disks need five seconds to write all data.
ensemble: { servers: [zk1, zk2, zk3], tickTime: 2s, initLimit: 10, syncLimit: 5, purgeInterval: 24h }
disks: { throughput: 10MiB/s }
clients:
  load: { does: [{ backToBack: 8, from: 2s, times: 500, create: '/big{n}', size: 100000B }] }
  app: { does: [{ every: 100ms, from: 40s, create: /x-, sequential: true }] }
timeline:
  - { at: 50s, crash: leader, restartAfter: 30s }
duration: 90s
expect:
  - { outage: { atMost: 2s } }
