ensemble: { servers: 3 }
clients:
  issuer: { session: 15s, start: 1000ms }
duration: 45s
timeline:
  - { at: 14s, crash: issuer, restartAfter: 3s }
