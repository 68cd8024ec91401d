ensemble: { servers: 3 }
clients:
  a: { session: 5s }
  b: { session: 5s }
  c: { session: 5s }
duration: 80s
timeline:
  - { when: { event: left, since: 5s }, after: 14s, crash: that process, restartAfter: 15s }
