# yaml-language-server: $schema=../scenario.schema.json
name: zookeeper-3056
description: >
  After an upgrade from 3.4, a server does not start. (1) The ensemble has few txns. In releases 3.4.6 to 3.4.14 a server
  writes its first snapshot when it has logged snapCount txns, 100,000 by default, so it has only a log, unless a leader
  has sent it a snapshot. (2) The servers are stopped and started with a newer release. Since 3.5.3, a server takes a log
  without a snapshot for damage, and exits. So the whole ensemble is down. A way out are a restart of 3.4 with a small
  snapCount before the upgrade, or zookeeper.snapshot.trust.empty=true, which exists since 3.5.6.
history:
  issue: ZOOKEEPER-3056
  title: A server does not start after an upgrade from 3.4
  breaks: crash-recovery
  harm: serviceDown
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 500ms
clients:
  alice:
    does:
      - { at: 2s, create: /app }
timeline:
  - { at: 3s, crash: all }
  - { at: 4s, restart: [zk1, zk2, zk3], release: 3.9.7 }
duration: 6s
