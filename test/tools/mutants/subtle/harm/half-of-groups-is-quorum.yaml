name: half-of-groups-is-quorum
description: The two groups of an ensemble are separated.
ensemble:
  {
    servers:
      [{ name: zk1, group: 1 }, { name: zk2, group: 1 }, { name: zk3, group: 2 }, { name: zk4, group: 2 }],
    tickTime: 500ms,
  }
clients:
  alice:
    servers: [zk1]
    start: 2s
    does:
      - { every: 500ms, from: 3s, create: '/item{n}' }
timeline:
  - { at: 4s, partition: [[zk1, zk2], [zk3, zk4]] }
duration: 12s
expect:
  - { answers: ok, client: alice, from: 5s, times: 0, text: one group alone takes no writes }
