ensemble: { servers: 3 }
clients:
  catalog: { session: 8s, start: 1000ms }
duration: 55s
timeline:
  - { when: { event: invoked, on: catalog, with: { operation: create, path: '/record-*' }, since: 10s }, hold: [all, catalog], oneWay: true, until: next }
  - { then: 100ms, disconnect: [catalog, all] }
