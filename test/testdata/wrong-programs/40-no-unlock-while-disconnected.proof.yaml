ensemble: { servers: 3 }
clients:
  a: { session: 18s, start: 1s }
  b: { session: 18s, start: 2s }
duration: 110s
timeline:
  - { when: { event: reported, on: a, with: { name: locked }, since: 10s }, after: 1s, isolate: a, for: 3s }
  - { then: 0s, disconnect: [a, all] }
