ensemble: { servers: 3 }
clients:
  cron1: { session: 14s, start: 1000ms }
  cron2: { session: 14s, start: 2300ms }
duration: 80s
