# yaml-language-server: $schema=../scenario.schema.json
name: zabsim-27
description: >
  All servers report a digest mismatch, although their trees are right. The leader keeps one outstanding change for the
  root as a znode ("/"), and another one for the root as a parent (""). Alice sets the data of the root, and creates a
  znode below it without waiting for the answer. The create does not see the first change, so the leader puts a wrong
  digest into its txn. The place is PrepRequestProcessor.getRecordForPath. Releases since 3.6.0 have this defect.
history:
  issue: ZABSIM-27
  title: A change of the root causes a false digest mismatch
  breaks: committed-logs-agree
  harm: none
  reproduced: { releases: [3.8.0, 3.9.4] }
ensemble:
  servers: [zk1, zk2, zk3]
clients:
  alice:
    does:
      - { at: 2s, set: /, data: new }
      - { at: 2s, create: /app }
duration: 3s
expect:
  - { answers: ok, to: create }
