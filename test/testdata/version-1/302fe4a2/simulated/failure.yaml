# A run that breaks a promise of ZooKeeper: legal-packets
#   server 5 (zk5) could not handle a packet at 3.237 s: ACK of 0x200000001 from 4, and not of NEWLEADER
#   but it was talking to a server of its own ensemble: server 5 (zk5) had started to synchronize server 4 (zk4) with DIFF at 3.235 s
# legal-packets was broken by ZOOKEEPER-4685 (fixed in 3.8.5 and 3.9.2): npx zabsim history ZOOKEEPER-4685
#
# Found by: npx zabsim fuzz --seed 6 --only 0 --profile quick --release ZOOKEEPER-4685
# The seed "6/0" drew 5 servers, 3 clients with 8 activities, 37 faults, 6.6 s.
# It was shrunk in 74 runs to 2 servers, 2 clients with 2 activities, 3 faults, 1.5 s.
# It still breaks legal-packets.
#
# To repeat this run:    npx zabsim replay .zabsim/failures/e4947ca5-legal-packets.yaml
# To see it as a page:   npx zabsim view .zabsim/failures/e4947ca5-legal-packets.yaml
# To see all its events: npx zabsim run .zabsim/failures/e4947ca5-legal-packets.yaml --seed 6/0 --trace
# Hash of what follows: e4947ca53db6c5f98258e15f36f64c444c0a71a890ec25e12199ec46a4ebcf1f
name: legal-packets
description: 'Breaks legal-packets: server 5 (zk5) could not handle a packet at 3.237 s: ACK of 0x200000001 from 4, and not of NEWLEADER.'
release: ZOOKEEPER-4685
recorded: { seed: 6/0, promise: legal-packets, version: 0.4.0, build: 1d882d86, fingerprint: 083d7dda47ddd38e }
generated: true
ensemble:
  servers:
    - { name: zk4, id: 4 }
    - { name: zk5, id: 5 }
processes:
  boot: { uniform: [50ms, 150ms] }
clients:
  alice:
    session: 20s
    afterExpiry: stop
    start: 200ms
    does:
      - { create: /a, data: '{client}-{n}' }
  walter:
    session: 1500ms
    does:
      - { create: '/{client}-{n}', data: '{client}-{n}' }
timeline:
  - { at: 500ms, crash: [zk4, zk5], power: lost, lose: all }
  - { then: 0s, restart: [zk4, zk5] }
  - { when: { event: proposed, since: previous }, crash: followers, power: lost }
duration: 1500ms
settling: 210600ms
