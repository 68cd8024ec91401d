name: upgrade-logs-minimum-timeout
description: A client with an upgraded session is away for a short time while the leader changes.
ensemble: { servers: 3, localSessionsEnabled: true, localSessionsUpgradingEnabled: true, tickTime: 500ms }
clients:
  alice:
    servers: [zk1]
    start: 2s
    does:
      - { at: 3s, create: /lock, ephemeral: true }
timeline:
  - { at: 4s, pause: alice, for: 3s }
  - { at: 4s, crash: leader }
duration: 10s
expect:
  - { session: Expired, client: alice, times: 0, text: alice keeps her session }
