ensemble: { servers: 3 }
clients:
  consumer: { session: 10s, start: 1000ms }
  producer: { session: 10s, start: 2300ms }
duration: 60s
timeline:
  - { when: { event: invoked, on: consumer, with: { operation: delete, path: '*' }, since: 10s }, after: 300ms, crash: consumer, restartAfter: 2s }
