# The scenario of a reader whose clients have code. That of the manual expects writes which the code would replace.
name: my-cluster
description: A follower is cut off while the others go on.
ensemble: { servers: [zk1, zk2, zk3], tickTime: 500ms }
clients: { alice: { session: 6s }, bob: {} }
timeline:
  - { at: 4s, isolate: any follower, for: 10s }
duration: 18s
