ensemble: { servers: 3 }
clients:
  admin: { session: 10s }
  web: { session: 9s }
duration: 80s
timeline:
  - { when: { event: invoked, on: web, with: { operation: get, path: '/config' }, since: 8s }, hold: [all, web], oneWay: true, until: next }
  - { then: 100ms, disconnect: [web, all] }
