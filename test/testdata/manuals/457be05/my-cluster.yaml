# my-cluster.yaml
name: my-cluster
description: A follower is cut off for ten seconds while the others go on.

ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 500ms
  initLimit: 10
  syncLimit: 4

clients:
  alice:
    session: 6s
    does:
      - { at: 1s, create: /app, data: hello }
      - { every: 20ms, from: 2s, until: 15s, set: /app, data: '{n}' }
  bob:
    does:
      - { every: 500ms, from: 2s, get: /app, watch: true }

timeline:
  - { at: 4s, isolate: any follower, for: 10s }

duration: 18s

expect:
  - { outage: { atMost: 6s } }
  - { answers: ok, to: set, client: alice, atLeast: 300 }
