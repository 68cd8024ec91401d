# yaml-language-server: $schema=./scenario.schema.json
name: lost-for-good
description: >
  Of five servers, a follower and then the leader break down and are never repaired. The other three are a
  quorum. They elect another leader and continue without the two.
ensemble:
  servers: [zk1, zk2, zk3, zk4, zk5]
  tickTime: 500ms
processes:
  boot: 100ms
clients:
  alice:
    servers: [zk1, zk3, zk4]
    start: 1s
    does:
      - { at: 2s, create: /counter }
      - { every: 50ms, from: 5s, until: 19s, set: /counter, data: '{n}' }
timeline:
  - { at: 6s, crash: zk2, power: lost, forGood: true }
  - { at: 9s, crash: leader, power: lost, forGood: true }
duration: 20s
expect:
  - { leader: zk5, until: 6s, times: 1 }
  - { leader: any, from: 6s, until: 9s, times: 0, text: the loss of a follower changes nothing }
  - { leader: any, from: 9s, until: 14s, times: 1 }
  - { answers: ok, to: set, client: alice, from: 15s, atLeast: 50 }
  - { server: zk2, state: DOWN }
  - { server: zk5, state: DOWN }
  - { live: true }
