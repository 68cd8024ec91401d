ensemble: { servers: 3 }
clients:
  master: { session: 5s, start: 1000ms }
  worker1: { session: 5s, start: 2300ms }
  worker2: { session: 5s, start: 3600ms }
  worker3: { session: 5s, start: 4900ms }
duration: 70s
timeline:
  - { at: 10s, pause: master, for: 14s }
  - { at: 11s, crash: worker1, restartAfter: 2s }
