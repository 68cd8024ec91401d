description: >
  A snapshot of zk1 reads /p, then bob's session ends, and the snapshot does not find his znode. zk1 restarts from this
  snapshot. alice, who was cut off meanwhile, never learns that the children of /p have changed.
ensemble: { servers: 3, tickTime: 1s, snapCount: 40, constants: { snapshotNodes: 1 } }
clients:
  writer:
    servers: [zk3]
    does:
      - at: 2s
        multi:
          - { create: /p }
          - { create: /p/n1 }
          - { create: /p/n2 }
          - { create: /p/n3 }
          - { create: /p/n4 }
          - { create: /p/n5 }
          - { create: /p/n6 }
          - { create: /p/n7 }
          - { create: /p/n8 }
          - { create: /p/n9 }
          - { create: /p/n10 }
          - { create: /p/n11 }
          - { create: /p/n12 }
          - { create: /p/n13 }
          - { create: /p/n14 }
          - { create: /p/n15 }
          - { create: /p/n16 }
          - { create: /p/n17 }
          - { create: /p/n18 }
          - { create: /p/n19 }
          - { create: /p/n20 }
          - { create: /p/n21 }
          - { create: /p/n22 }
          - { create: /p/n23 }
          - { create: /p/n24 }
          - { create: /p/n25 }
          - { create: /p/n26 }
          - { create: /p/n27 }
          - { create: /p/n28 }
          - { create: /p/n29 }
          - { create: /p/n30 }
      - { every: 1ms, from: 5s, times: 36, set: /p/n1, data: '{n}' }
  bob:
    servers: [zk3]
    does: [{ at: 3s, create: /p/member, ephemeral: true }, { at: 5800ms, close: session }]
  alice:
    servers: [zk1]
    session: 20s
    does: [{ at: 4s, children: /p, watch: true }]
timeline:
  - { at: 4500ms, isolate: alice, until: 11s }
  - { at: 4500ms, disconnect: [alice, all] }
  - { at: 4500ms, slowCpu: zk1, stage: 50ms, until: 8s }
  - { at: 9s, crash: zk1, restartAfter: 500ms }
duration: 22s
settling: 10s
expect: [{ watch: NodeChildrenChanged, path: /p, client: alice }]
