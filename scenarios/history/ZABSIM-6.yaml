# yaml-language-server: $schema=../scenario.schema.json
name: zabsim-6
history:
  issue: ZABSIM-6
  title: The leader mistakes one committed request for another
  breaks: committed-logs-agree
  harm: wrongAnswer
  reproduced: { releases: [3.8.0] }
description: >
  The leader finds the request that belongs to a commit by session and cxid, which need not be unique. This is safe
  unless forward_learner_requests_to_commit_processor_disabled is set, a property of 3.7.0 and later. (1)
  Two administrators close Alice's session at the same time, one through the follower zk1 and one at the
  leader zk2. Their tools use the same xids. (2) The closeSession from zk1 is proposed first. When it is
  committed, the leader mistakes it for its own request and puts the txn into that request. (3) When the
  second closeSession is committed, the leader applies the first txn again and never the second one. Its
  history now differs from that of its follower, which gives up when the next txn does not follow the last
  one.
ensemble:
  servers: [zk1, zk2]
network: { latency: 10ms }
disks: { fsync: 100ms }
processes: { boot: 100ms }
clients:
  alice: { servers: [zk1, zk2], session: 10s }
preempt: [PrepRequestProcessor.pRequest, PrepRequestProcessor.pRequest2Txn]
timeline:
  - { at: 3900ms, isolate: alice }
  - { at: 3900ms, refuse: zk2, port: client, until: { event: sessionAttached, on: zk1 } }
  - { at: 4s, expire: alice }
  # The first closeSession is held back, so that it reaches the leader just before the second one.
  - { when: { event: sessionAttached, on: zk1, since: 4s }, hold: [zk1, zk2], oneWay: true }
  - { then: 0s, refuse: zk1, port: client, for: 1s }
  - { then: 50ms, expire: alice }
  - {
      when: { event: sessionAttached, on: zk2, since: 4s },
      after: 10ms,
      slowCpu: zk2,
      stage: 60ms,
      for: 200ms,
    }
  - { then: 5ms, release: [zk1, zk2] }
duration: 6s
