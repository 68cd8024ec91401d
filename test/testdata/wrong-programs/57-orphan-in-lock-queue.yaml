ensemble: { servers: 3 }
clients:
  worker1: { session: 9s, start: 1000ms }
  worker2: { session: 9s, start: 2300ms }
  worker3: { session: 9s, start: 3600ms }
duration: 75s
