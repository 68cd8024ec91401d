ensemble: { servers: 3 }
clients:
  agent: { session: 4s, start: 1s }
duration: 100s
timeline:
  - { at: 10s, pause: agent, for: 8s }
  - { at: 35s, pause: agent, for: 8s }
