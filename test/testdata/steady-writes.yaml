name: steady-writes
description: >
  Clients write, read and watch for an hour, and the tree stays small. One server is down. Memory must stay flat.
ensemble:
  servers: [zk1, zk2, zk3]
clients:
  writer:
    servers: [zk2]
    does:
      - { at: 1s, create: /a, data: '0' }
      - { every: 1ms, from: 2s, set: /a, data: '{n}' }
      - { every: 10ms, from: 2s, create: '/b-{n}', ephemeral: true }
      - { every: 10ms, from: 2005ms, delete: '/b-{n}' }
  reader:
    servers: [zk3]
    reads: synced
    does:
      - { every: 10ms, from: 2s, get: /a, watch: true }
timeline:
  - { at: 2100ms, crash: zk1 }
duration: 1h
