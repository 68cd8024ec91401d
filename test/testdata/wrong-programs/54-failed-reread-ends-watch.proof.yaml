ensemble: { servers: 3 }
clients:
  app1: { session: 8s, start: 1000ms }
  app2: { session: 8s, start: 2300ms }
  admin: { session: 8s, start: 3600ms }
duration: 65s
timeline:
  - { when: { event: invoked, on: app1, with: { operation: get, path: '*' }, since: 10s }, hold: [all, app1], oneWay: true, until: next }
  - { then: 100ms, disconnect: [app1, all] }
