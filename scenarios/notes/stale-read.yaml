# yaml-language-server: $schema=../scenario.schema.json
name: stale-read
description: >
  No packet of the other servers reaches master01 for three seconds. Alice creates a znode, and Bob then asks
  master01 for it, first without a sync and then with one.
release: 3.4.13
ensemble: { config: ../first/zoo.cfg }
clients:
  alice: { servers: [slave01, slave02], does: [{ at: 6s, create: /news }] }
  bob:
    servers: [master01]
    does:
      - { at: 7s, get: /news }
      - { at: 8s, sync: /news }
      - { at: 8100ms, get: /news }
timeline:
  - { at: 5900ms, hold: [leader, master01], oneWay: true, for: 3s }
duration: 11s
expect:
  - { answers: ok, to: create, until: 7s, text: alice has created /news }
  - { answers: NONODE, to: get, times: 1, text: master01 then denies that it exists }
  - { answers: ok, to: get, times: 1, text: 'after a sync, bob reads it' }
