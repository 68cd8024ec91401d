name: expired-as-its-client-returns
description: >
  The session of the client expires while it waits to connect again. The server that it reaches closes the connection
  when it applies the closeSession. That is no refusal of a healthy client.
healthy: { answersWithin: 271ms }
generated: true
ensemble:
  servers:
    - zk1
    - zk2
    - { name: zk5, id: 5 }
  tickTime: 200ms
  constants: { committedLog: 2, snapshotNodes: 2, setWatchesLength: 1 }
network:
  latency: { uniform: [3750us, 15ms] }
disks:
  fsync: { uniform: [1ms, 4ms] }
clocks:
  zk2: { offset: -51s, drift: -188ppm }
processes:
  boot: { uniform: [50ms, 150ms] }
  stage: { uniform: [0s, 2ms] }
clients:
  idler:
    session: 1084ms
    does:
      - { create: /idler, data: '{client}-{n}', ephemeral: true }
timeline:
  - { at: 1240ms, disconnect: [idler, all] }
duration: 2300ms
settling: 306s
