name: quorum-commits
description: 'Breaks quorum-commits: server 3 (zk3) was established in epoch 2 with a history up to 0x100000002 at 5.157 s.'
release: 3.4.13
recorded: { seed: 11/3, promise: quorum-commits, version: 0.4.0, build: 0ther000, fingerprint: 24fb5ca02f204279 }
generated: true
ensemble:
  servers:
    - { name: zk2, id: 2 }
    - { name: zk3, id: 3 }
clients:
  walter:
    session: 800ms
    does:
      - { create: '/{client}-{n}', data: '{client}-{n}' }
timeline:
  - { at: 1220ms, restart: zk3 }
  - { then: 0s, disconnect: [zk3, zk2], told: first }
duration: 1300ms
settling: 210600ms
