# Faults with which a program failed. Its duration is the time limit of a round.
# To run a program with them: npx zabsim hunt --repeat THIS-FILE -- COMMAND
name: hunt
description: Faults around a real program.
recorded: { seed: '1', promise: mutual-exclusion, version: 0.4.0, build: 1d882d86, fingerprint: 3e57e8549d828bbc }
generated: true
idleFaults: reported
ensemble:
  servers: [zk1, zk2, zk3]
  snapCount: 10000
network:
  latency: 100us
  offset: 0s
disks:
  fsync: 0s
processes:
  boot: 0s
  stage: 0s
clients:
  client:
    count: 1000
    address: 127.0.0.1
    external: true
timeline:
  - { when: { event: invoked, with: { body: create }, on: client-1 }, after: 150us, disconnect: [client-1, all] }
duration: 82s
settling: 210600ms
