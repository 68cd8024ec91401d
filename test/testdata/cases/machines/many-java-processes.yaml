# Zabsim must refuse this file at once, because one JVM holds all processes.
ensemble: { servers: 3 }
clients:
  w: { count: 10000, java: Idle, args: ['{connectString}'], files: { app.properties: 'id={n}' } }
duration: 10s
