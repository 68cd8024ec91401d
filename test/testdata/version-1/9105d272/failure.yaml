# A run that breaks a promise of ZooKeeper: legal-packets
#   server 2 (zk2) could not handle a packet at 3.118 s: ACK of 0x100000002 from 1, and not of NEWLEADER
#   but it was talking to a server of its own ensemble: server 2 (zk2) had started to synchronize server 1 (zk1) with DIFF at 3.114 s
# legal-packets was broken by ZOOKEEPER-4685 (fixed in 3.8.5 and 3.9.2): npx zabsim history ZOOKEEPER-4685
#
# Found by: npx zabsim fuzz --seed 6 --only 0 --profile quick --release ZOOKEEPER-4685
# The seed "6/0" drew 5 servers, 3 clients with 8 activities, 37 faults, 6.6 s.
# It was shrunk in 100 runs to 2 servers, 1 client with 1 activity, 1 fault, 1.4 s.
# It still breaks legal-packets.
#
# To repeat this run:    npx zabsim replay f/8c14fdd0-legal-packets.yaml
# To see it as a page:   npx zabsim view f/8c14fdd0-legal-packets.yaml
# To see all its events: npx zabsim run f/8c14fdd0-legal-packets.yaml --seed 6/0 --trace
# Hash of what follows: 8c14fdd0970ee817f00214ad2ca48267160ceee07e2518cdc838350a04fb241c
name: legal-packets
description: 'Breaks legal-packets: server 2 (zk2) could not handle a packet at 3.118 s: ACK of 0x100000002 from 1, and not of NEWLEADER.'
release: ZOOKEEPER-4685
recorded: { seed: 6/0, promise: legal-packets, version: 0.1.0, build: 8cc9a567, fingerprint: d3746c00087601d1 }
generated: true
ensemble:
  servers: [zk1, zk2]
clients:
  walter:
    session: 1500ms
    does:
      - { every: 220ms, until: 1340ms, times: 2, create: '/{client}-{n}', data: '{client}-{n}' }
timeline:
  - { when: { event: proposed, count: 2 }, crash: followers, power: lost, lose: all }
duration: 1400ms
settling: 6m
