ensemble: { servers: 3 }
clients:
  balancer: { session: 6s, start: 1s }
duration: 60s
timeline:
  - { when: { event: invoked, on: balancer, with: { operation: delete, path: '/shard*' }, since: 10s }, after: 1ms, crash: balancer, restartAfter: 3s }
