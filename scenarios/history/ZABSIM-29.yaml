# yaml-language-server: $schema=../scenario.schema.json
name: zabsim-29
description: >
  A read-only server answers out of order. zk1 is cut off, and serves reads. Rita sends a read and a write together.
  ReadOnlyRequestProcessor.run hands the read to the next thread, and refuses the write itself, so the refusal overtakes
  the reply. A Java client then closes its connection with "Xid out of order". Releases since 3.4.0 have this defect.
history:
  issue: ZABSIM-29
  title: A read-only server refuses a write before it answers a read
  breaks: requests-answered
  harm: wrongAnswer
  reproduced: { releases: [3.8.0, 3.9.4] }
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 500ms
  readOnlyModeEnabled: true
  localSessionsEnabled: true
clients:
  rita:
    servers: [zk1]
    canBeReadOnly: true
    start: 5s
    does:
      - { every: 100ms, from: 7s, times: 10, exists: /app }
      - { every: 100ms, from: 7s, times: 10, create: /app }
timeline:
  - { at: 1s, partition: [[zk1], [zk2, zk3]], for: 8s }
duration: 9s
