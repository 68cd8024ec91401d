ensemble: { servers: 3 }
clients:
  cron1: { session: 14s, start: 1000ms }
  cron2: { session: 14s, start: 2300ms }
duration: 80s
timeline:
  - { when: { event: invoked, on: cron1, with: { operation: get, path: '*' }, since: 10s }, after: 500ms, hold: [cron1, all], oneWay: true, until: next }
  - { then: 4s, disconnect: [cron1, all] }
