# yaml-language-server: $schema=../scenario.schema.json
name: zabsim-28
description: >
  ZooKeeper's manual says that a snapSizeLimitInKb that is not positive turns this limit off. With 0, the thread that
  logs txns ends with an ArithmeticException, because SyncRequestProcessor.resetSnapshotStats divides by half the limit.
  No client gets a session, and the servers of an ensemble elect leader after leader. A negative value works. Releases
  since 3.6.0 have this defect.
history:
  issue: ZABSIM-28
  title: With snapSizeLimitInKb=0, no server logs a txn
  breaks: liveness
  harm: serviceDown
  reproduced: { releases: [3.8.0, 3.9.4] }
ensemble:
  servers: [zk1]
  tickTime: 500ms
  snapSizeLimit: 0B
clients:
  alice:
    does:
      - { at: 2s, create: /app }
duration: 3s
settling: 10s
