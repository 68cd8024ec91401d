name: joining-server-with-errors-behind-the-reconfiguration
description: >
  A reconfiguration waits for its quorum while further requests are refused. The leader cannot log the last refusal,
  and the joining server can.
generated: true
ensemble:
  servers:
    - zk1
    - zk2
    - { name: zk4, id: 4, joins: true }
    - { name: zk5, id: 5, joins: true }
  tickTime: 1s
  reconfigEnabled: true
  snapCount: 4
  preAllocSize: 0B
  txnLogSizeLimit: 500B
  purgeInterval: 2s
  maxBatchSize: 1
  maxNotificationInterval: 2s
  skipACL: true
  constants: { snapshotNodes: 1, senderPackets: 1, setWatchesLength: 5 }
processes:
  boot: { uniform: [50ms, 150ms] }
clients:
  operator:
    session: 20s
    does:
      - { every: 826ms, from: 1735ms, times: 1, reconfig: { members: 'server.1=zk1:2888:3888;2181,server.2=zk2:2888:3888;2181,server.5=zk5:2888:3888;2181' } }
      - { every: 715ms, from: 2312ms, times: 4, reconfig: { remove: '2' } }
      - { every: 444ms, from: 3646ms, times: 6, reconfig: { add: 'server.4=zk4:2888:3888;2181', remove: '1' } }
timeline:
  - { every: { exponential: { mean: 1104ms, min: 1s } }, from: 3018ms, times: 6, failWrites: minority with leader, for: 5269ms }
  - { when: { event: epochFixed, since: 488ms }, failWrites: zk1, for: 5ms }
  - { when: { event: configurationWritten, count: 5, since: 2341ms }, failWrites: majority, for: 2617ms }
duration: 6658ms
settling: 272s
