ensemble: { servers: 3 }
clients:
  task1: { session: 15s, start: 1000ms }
  task2: { session: 15s, start: 2300ms }
  task3: { session: 15s, start: 3600ms }
duration: 75s
