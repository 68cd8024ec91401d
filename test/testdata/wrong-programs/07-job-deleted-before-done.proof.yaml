ensemble: { servers: 3 }
clients:
  producer: { session: 10s }
  consumer: { session: 5s }
duration: 70s
timeline:
  - { when: { event: invoked, on: consumer, with: { operation: delete, path: '/jobs/*' }, since: 8s }, after: 200ms, crash: consumer, restartAfter: 2s }
