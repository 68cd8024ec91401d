ensemble: { servers: 3 }
clients:
  balancer: { session: 7s }
duration: 45s
timeline:
  - { when: { event: invoked, on: balancer, with: { operation: set, path: '/east' }, since: 8s }, after: 1ms, crash: balancer, restartAfter: 2s }
