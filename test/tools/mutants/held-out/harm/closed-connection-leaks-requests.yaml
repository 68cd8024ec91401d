name: closed-connection-leaks-requests
description: A client crashes with many writes in process. Later another client sends a few writes at once.
ensemble: { servers: 3, tickTime: 500ms, globalOutstandingLimit: 40 }
disks: { fsync: 50ms }
clients:
  alice:
    servers: [zk1]
    start: 2s
    does:
      - { every: 100us, from: 3s, times: 30, create: '/a{n}' }
  bob:
    servers: [zk1]
    start: 2s
    does:
      - { every: 100us, from: 4s, times: 15, create: '/b{n}' }
timeline:
  - { at: 3020ms, crash: alice }
duration: 6s
expect:
  - { latency: writes, client: bob, atMost: 250ms, text: an idle server takes the writes together }
