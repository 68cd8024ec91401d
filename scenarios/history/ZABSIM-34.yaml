# yaml-language-server: $schema=../scenario.schema.json
name: zabsim-34
description: >
  A znode without children cannot be deleted. (1) The holder of a lock closes its session, and the closeSession waits for
  slow disks. (2) PrepRequestProcessor.pRequest2Txn notes that the ephemeral /lock/holder is gone, but leaves the
  childCount of /lock as it is. (3) Another client cleans up. Its delete of /lock/holder fails with NONODE, and its next
  delete, of /lock, with NOTEMPTY. The wrong count lasts as long as /lock has any outstanding change. Releases since 3.4.0
  have this defect.
history:
  issue: ZABSIM-34
  title: The parent of a closed session's ephemeral seems not to be empty
  breaks: linearizable-writes
  harm: wrongAnswer
  reproduced: { releases: [3.8.0, 3.9.4] }
ensemble:
  servers: [zk1, zk2, zk3]
clients:
  holder:
    does:
      - { at: 2s, create: /lock }
      - { at: 2s, create: /lock/holder, ephemeral: true }
      - { at: 4s, close: session }
  cleaner:
    does:
      - { at: 4100ms, delete: /lock/holder }
      - { at: 4100ms, delete: /lock }
timeline:
  - { at: 3900ms, slowDisk: all, fsync: 300ms, for: 1s }
duration: 6s
