name: election-splits
description: >
  The best vote arrives just as finalizeWait ends. Two servers elect the old candidate and one leaves it, so the
  elected leader waits for a quorum until initLimit (FastLeaderElection.lookForLeader).
healthy: { answersWithin: 126ms }
generated: true
ensemble:
  servers: [zk1, zk2, zk3, zk4, zk5]
  tickTime: 200ms
  initLimit: 8
  syncLimit: 3
network:
  latency: { uniform: [125us, 500us] }
  offset: 0s
clocks:
  zk4: { offset: -11s, drift: -134ppm }
processes:
  boot: { uniform: [50ms, 150ms] }
  stage: { uniform: [0s, 2ms] }
clients:
  alice:
    session: 504ms
    start: 500ms
    does:
      - { at: 1s, create: /a, data: '{client}-{n}' }
      - { at: 1s, create: /b, data: '{client}-{n}' }
      - { at: 1s, create: /c, data: '{client}-{n}' }
  bob:
    session: 4s
    does:
      - { at: 1s, create: /a, data: '{client}-{n}' }
      - { at: 1s, create: /b, data: '{client}-{n}' }
      - { at: 1s, create: /c, data: '{client}-{n}' }
      - { at: 1s, setAcl: /a/x, acl: [world:anyone:r] }
      - { backToBack: 5, from: 1s, until: 1893ms, times: 3, set: /c, data: '{client}-{n}' }
      - { at: 1s, delete: /a/x }
  idler:
    session: 600ms
    does:
      - { at: 1s, create: /idler, data: '{client}-{n}', ephemeral: true }
timeline:
  - { at: 1300ms, disconnect: [alice, all] }
  - { at: 1892ms, crash: leader, restartAfter: 8s }
duration: 1900ms
settling: 304400ms
