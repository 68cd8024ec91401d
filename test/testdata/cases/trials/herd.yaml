# The group `watcher` reads all znodes again after one change, which delays the writes of controller.
ensemble: { servers: 3 }
cpu: { cores: 0.02 }
znodes: { /configs: '' }
clients:
  admin:
    does:
      - { every: 40ms, from: 2s, times: 40, create: '/configs/p-{n}' }
      - { at: 7s, set: /configs/p-1, data: new }
  watcher:
    count: 45
    session: 30s
    does:
      - { at: 4s, get: /configs/p-1, watch: true }
      - { backToBack: 40, from: 7050ms, times: 40, get: '/configs/p-{n}', watch: true }
  controller: { does: [{ every: 200ms, from: 6s, set: /configs/p-40, data: x }] }
duration: 11s
expect: [{ latency: writes, client: controller, atMost: 200ms }]
