# yaml-language-server: $schema=../scenario.schema.json
name: zabsim-16
history:
  issue: ZABSIM-16
  title: A write waits for ever for servers that have become observers
  breaks: liveness
  harm: serviceDown
  reproduced: { releases: [3.8.0] }
description: >
  After a reconfiguration, no write succeeds any more, although all servers are up. (1) An operator gives the
  votes of zk1 and zk2 to zk4 and zk5, and alice writes before that is committed. The leader zk3 needs a
  quorum of the old and one of the new members for both txns. (2) The reconfiguration is committed. zk1 and
  zk2 become observers before they have acknowledged the write, and observers acknowledge nothing. (3) The
  write still needs zk1 or zk2. It is never committed, nor is any txn after it. zk3 has a quorum of followers,
  and leads on. Releases 3.5.0 and newer have this defect.
ensemble:
  servers: [zk1, zk2, zk3, { name: zk4, joins: true }, { name: zk5, joins: true }]
  tickTime: 500ms
  reconfigEnabled: true
  skipACL: true
clients:
  operator:
    servers: [zk3]
    does:
      - at: 3s
        reconfig:
          add: 'server.1=zk1:2888:3888:observer;2181,server.2=zk2:2888:3888:observer;2181,server.4=zk4:2888:3888;2181,server.5=zk5:2888:3888;2181'
  alice:
    servers: [zk3]
    does:
      - { at: 3400ms, create: /never }
timeline:
  - { at: 3s, hold: [[zk4, zk5], zk3], oneWay: true, for: 600ms }
  - { at: 3300ms, stallDisk: [zk1, zk2], for: 1s }
duration: 6s
settling: 10s
