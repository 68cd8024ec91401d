name: reconnect-does-not-extend-session
description: An idle client connects to the leader again shortly before its session would expire.
ensemble: { servers: 3, tickTime: 500ms }
clients:
  alice:
    servers: [zk3]
    does:
      - { at: 3s, create: /lock, ephemeral: true }
timeline:
  - { at: 3100ms, refuse: zk3, port: client, until: 11s }
  - { at: 3100ms, disconnect: [alice, all] }
duration: 15s
expect:
  - { session: SyncConnected, from: 11s, until: 13s }
  - { session: Expired, times: 0, text: the session that was just confirmed lives on }
