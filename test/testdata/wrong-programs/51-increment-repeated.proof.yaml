ensemble: { servers: 3 }
clients:
  meter1: { session: 10s, start: 1000ms }
  meter2: { session: 10s, start: 2300ms }
duration: 45s
timeline:
  - { when: { event: invoked, on: meter1, with: { operation: set, path: '*' }, since: 10s }, hold: [all, meter1], oneWay: true, until: next }
  - { then: 100ms, disconnect: [meter1, all] }
