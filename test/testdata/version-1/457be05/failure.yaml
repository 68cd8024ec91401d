# A run that breaks a promise of ZooKeeper: nothing-committed-lost
#   server 1 (zk1) started to serve at 0x100000002 at 1.618 s
#   but 0x100000003 was on its disk and is committed (its durable history had ended at 0x100000003)
# nothing-committed-lost was broken by ZOOKEEPER-3911 (fixed in 3.5.10 and 3.6.3) and ZOOKEEPER-4712 (fixed in 3.9.3) together; without either of them, the same run keeps it:
#   npx zabsim history ZOOKEEPER-3911
#   npx zabsim history ZOOKEEPER-4712
#
# Found by: npx zabsim fuzz --seed 3 --only 2 --profile quick --release 3.4.13
# The seed "3/2" drew 3 servers, 2 clients with 13 activities, 5 faults, 5.0 s.
# It was shrunk in 115 runs to 2 servers, 1 client with 2 activities, 1 fault, 1.2 s.
# It still breaks nothing-committed-lost.
#
# To repeat this run:    npx zabsim replay f/dd2ebb79-nothing-committed-lost.yaml
# To see it as a page:   npx zabsim view f/dd2ebb79-nothing-committed-lost.yaml
# To see all its events: npx zabsim run f/dd2ebb79-nothing-committed-lost.yaml --seed 3/2 --trace
# Hash of what follows: dd2ebb7962c16ae66beb1331faad26c14043c0b881b82a3004e55a0bd096fa89
name: nothing-committed-lost
description: 'Breaks nothing-committed-lost: server 1 (zk1) started to serve at 0x100000002 at 1.618 s.'
release: 3.4.13
recorded: { seed: 3/2, promise: nothing-committed-lost, version: 0.1.0, fingerprint: a220ebf9c5365722 }
generated: true
ensemble:
  servers: [zk1, zk2]
  tickTime: 200ms
  initLimit: 105
  syncLimit: 19
  maxBatchSize: 1
network:
  latency: { exponential: { mean: 1ms, min: 200us } }
disks:
  fsync: { exponential: { mean: 8ms, min: 500us } }
  throughput: 23MiB/s
processes:
  stage: { uniform: [0s, 20us] }
clients:
  alice:
    session: 2s
    afterExpiry: stop
    start: 1150ms
    does:
      - { create: /a, data: '{client}-{n}' }
      - { create: /b, data: '{client}-{n}' }
timeline:
  - { when: { event: logFlushed }, after: 20ms, disconnect: [followers, leader], told: first }
duration: 1200ms
settling: 349600ms
