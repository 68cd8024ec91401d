# A run that breaks a promise of ZooKeeper: quorum-commits
#   server 3 (zk3) committed 0x100000001 at 1.399 s
#   but no quorum had 0x100000001 on disk; the durable histories ended at 1: 0x0, 2: 0x0, 3: 0x0
#
# Found by: npx zabsim fuzz --seed 1 --only 0 --profile short.yaml --real --zookeeper patch:/usr/share/java/zookeeper.jar
# The seed "1/0" drew 4 servers, 2 clients with 16 activities, 1 fault, 1.7 s.
# It was not shrunk.
#
# To repeat this run:    npx zabsim replay .zabsim/failures/78173b1f-quorum-commits.yaml --real --zookeeper patch:/usr/share/java/zookeeper.jar
# To see it as a page:   npx zabsim view .zabsim/failures/78173b1f-quorum-commits.yaml --real --zookeeper patch:/usr/share/java/zookeeper.jar
# To see all its events: npx zabsim run .zabsim/failures/78173b1f-quorum-commits.yaml --seed 1/0 --real --zookeeper patch:/usr/share/java/zookeeper.jar --trace
# Hash of what follows: 78173b1fba37a8c9ed3f5a69d2b028d5602ffb8011cd84cbe6185b9125b3ac34
name: quorum-commits
description: 'Breaks quorum-commits: server 3 (zk3) committed 0x100000001 at 1.399 s.'
release: 3.8.0
recorded: { seed: 1/0, promise: quorum-commits, version: 0.3.0, build: f21e875e, fingerprint: b53c0e0f33468cc1, real: { zookeeper: 3.8.0, jars: c12d8d436ff1a2aa, jdk: 25.0.2-internal } }
generated: true
ensemble:
  servers:
    - zk1
    - zk2
    - zk3
    - { name: zk4, role: observer }
  tickTime: 200ms
  initLimit: 9
  snapshotSizeFactor: -1
  maxBatchSize: 10
  maxNotificationInterval: 2s
  enforceQuota: true
network:
  latency: { exponential: { mean: 1ms, min: 200us } }
disks:
  fsync: { uniform: [20ms, 150ms] }
processes:
  boot: { uniform: [50ms, 150ms] }
  stage: { uniform: [0s, 50us] }
clients:
  alice:
    session: 600ms
    reads: synced
    afterExpiry: stop
    start: 544ms
    does:
      - { create: /a, data: '{client}-{n}' }
      - { create: /b, data: '{client}-{n}' }
      - { create: /c, data: '{client}-{n}' }
      - { every: 62ms, from: 605ms, times: 1, create: /c, data: '{client}-{n}' }
      - { every: { exponential: { mean: 62ms, min: 1ms } }, from: 605ms, times: 1, set: /c, data: '{client}-{n}' }
      - { every: { exponential: { mean: 62ms, min: 1ms } }, from: 605ms, times: 1, get: /a/y }
  quentin:
    session: 4s
    does:
      - { every: 900ms, from: 600ms, times: 12, create: /a, data: '{client}-{n}' }
      - { every: 900ms, from: 600ms, times: 12, create: /zookeeper/quota/a, data: '' }
      - { every: 900ms, from: 600ms, times: 12, create: /zookeeper/quota/a/zookeeper_limits, data: 'count=-1,bytes=-1=;byteHardLimit=30;countHardLimit=3' }
      - { every: 900ms, from: 600ms, times: 12, create: /zookeeper/quota/a/zookeeper_stats, data: '' }
      - { every: 900ms, from: 600ms, times: 12, get: /zookeeper/quota/a/zookeeper_stats }
      - { every: 900ms, from: 600ms, times: 12, create: /a/q, data: '{client}-{n}' }
      - { every: 900ms, from: 600ms, times: 12, set: /a/q, size: 46B }
      - { every: 900ms, from: 600ms, times: 12, delete: /a/q }
      - { every: 900ms, from: 600ms, times: 12, create: /a/q-, data: '{client}-{n}', sequential: true }
      - { every: 900ms, from: 600ms, times: 12, set: /a, size: 14B }
timeline:
  - { at: 0s, pause: quentin, for: 232ms }
duration: 1747ms
settling: 40200ms
