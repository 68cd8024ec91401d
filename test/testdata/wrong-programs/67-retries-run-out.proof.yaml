ensemble: { servers: 3 }
clients:
  exporter: { session: 18s, start: 1000ms }
duration: 80s
timeline:
  - { at: 10s, crash: all, restartAfter: 32s }
