ensemble: { servers: 3 }
clients:
  a: { session: 18s }
  b: { session: 18s }
duration: 100s
timeline:
  - { when: { event: reported, on: a, with: { name: working }, since: 8s }, hold: [a, all], oneWay: true, for: 1600ms }
  - { then: 1500ms, disconnect: [a, all] }
