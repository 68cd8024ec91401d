ensemble: { servers: 3 }
clients:
  job: { session: 10s, start: 1s }
duration: 45s
timeline:
  - { when: { event: invoked, on: job, with: { operation: set, path: '/progress*' }, since: 10s }, isolate: job, for: 101ms }
  - { then: 100ms, disconnect: [job, all] }
