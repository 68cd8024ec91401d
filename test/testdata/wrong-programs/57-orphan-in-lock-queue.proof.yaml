ensemble: { servers: 3 }
clients:
  worker1: { session: 9s, start: 1000ms }
  worker2: { session: 9s, start: 2300ms }
  worker3: { session: 9s, start: 3600ms }
duration: 75s
timeline:
  - { when: { event: invoked, on: worker2, with: { operation: create, path: '*' }, since: 10s }, hold: [all, worker2], oneWay: true, until: next }
  - { then: 100ms, disconnect: [worker2, all] }
