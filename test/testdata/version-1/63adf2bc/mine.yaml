ensemble: { servers: 3, tickTime: 200ms }
clients:
  app: { session: 2s, does: [{ every: 200ms, from: 1s, create: /n-, sequential: true }] }
timeline: [{ at: 2s, crash: leader, restartAfter: 1s }]
duration: 6s
expect: [{ outage: { atMost: 1ms } }]
