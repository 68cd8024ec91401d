name: unthrottled-connection-not-drained
description: A burst of writes exceeds globalOutstandingLimit.
ensemble: { servers: 3, globalOutstandingLimit: 4, tickTime: 500ms }
clients:
  alice:
    servers: [zk1]
    start: 2s
    does:
      - { every: 100us, from: 3s, times: 20, create: '/item{n}' }
duration: 5s
expect:
  - { answers: ok, times: 20, text: all writes are answered }
