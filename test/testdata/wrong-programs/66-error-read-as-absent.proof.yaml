ensemble: { servers: 3 }
clients:
  proxy: { session: 5s, start: 1000ms }
duration: 40s
timeline:
  - { when: { event: invoked, on: proxy, with: { operation: get, path: '*' }, since: 10s }, hold: [all, proxy], oneWay: true, until: next }
  - { then: 100ms, disconnect: [proxy, all] }
