ensemble: { servers: 3 }
clients:
  producer: { session: 10s }
  consumer: { session: 5s }
duration: 70s
