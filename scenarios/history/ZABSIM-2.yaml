# yaml-language-server: $schema=../scenario.schema.json
name: zabsim-2
description: >
  A server that has accepted an epoch without an established leader cannot join the ensemble. (1) While zk1
  is cut off, zk2 elects zk3. zk3 writes epoch 1 to its acceptedEpoch file, but the connection breaks before
  zk2 learns of the epoch. The same happens with epoch 2. (2) zk3 is cut off, and zk1 and zk2 elect zk2. Its
  epoch is 1, because neither of the two has accepted a higher one. (3) zk3 comes back and finds the leader,
  but must not follow an epoch that is lower than the one that it has accepted. It leaves, finds the same
  leader again, and so on for ever. The leader has a quorum and continues, but the ensemble cannot lose
  another server. All releases with acceptedEpoch have this defect, from 3.4.0 on.
history:
  issue: ZABSIM-2
  title: A server that has accepted a higher epoch cannot join
  breaks: servers-equal
  harm: serviceDown
  reproduced: { releases: [3.8.0, 3.9.5] }
  report: scenarios/history/README.md#zabsim-2
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 500ms
  initLimit: 4
  cnxTimeout: 200ms # up to 3.4.14, votes wait while a server connects to one that is cut off
processes:
  boot: 100ms
timeline:
  - { at: 0s, isolate: zk1, until: { event: epochWritten, on: zk3, with: { file: acceptedEpoch, epoch: 2 } } }
  - { when: { event: epochFixed, on: zk3 }, disconnect: [zk2, zk3] }
  - { when: { event: epochFixed, on: zk3, count: 2 }, disconnect: [zk2, zk3] }
  - when: { event: epochWritten, on: zk3, with: { file: acceptedEpoch, epoch: 2 } }
    isolate: zk3
    until: { event: established, on: zk2 }
duration: 8s
settling: 5s
expect:
  - { event: epochWritten, on: zk3, with: { file: acceptedEpoch, epoch: 2 } }
  - { event: established, on: zk2, with: { epoch: 1 }, times: 1, text: zk2 leads epoch 1 }
