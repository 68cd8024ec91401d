ensemble: { servers: 3 }
clients:
  consumer: { session: 10s, start: 1000ms }
  producer: { session: 10s, start: 2300ms }
duration: 60s
