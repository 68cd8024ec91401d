ensemble: { servers: 3 }
clients:
  app: { does: [{ create: /config, data: v1 }] }
  late: { start: 2s, does: [{ create: /late }] }
duration: 3s
expect: [{ znode: /config, data: v1 }]
