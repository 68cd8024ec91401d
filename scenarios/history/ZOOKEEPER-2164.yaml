# yaml-language-server: $schema=../scenario.schema.json
name: zookeeper-2164
description: >
  A restarted server never joins its ensemble again. In the zoo.cfg of each server, its own address is 0.0.0.0, as many
  guides for containers advise. (1) zk1 restarts and connects to the others. Of two servers, the one with the higher id has
  to open the connection, so zk2 and zk3 close this one and want to connect to zk1. (2) They use the address that zk1 has
  sent, which is 0.0.0.0, and reach only themselves. (3) zk1 gets no votes, and looks for a leader for ever. The ensemble
  cannot lose another server. With the same restart of zk2, it would be down. Releases 3.5.0 to 3.5.7 and 3.6.0 have this
  defect. Earlier ones do not send addresses.
history:
  issue: ZOOKEEPER-2164
  title: A server whose own address is 0.0.0.0 cannot join again
  breaks: servers-equal
  harm: serviceDown
ensemble:
  servers:
    - { name: zk1, wildcard: true }
    - { name: zk2, wildcard: true }
    - { name: zk3, wildcard: true }
  tickTime: 500ms
processes:
  boot: 100ms
clients:
  alice:
    servers: [zk2, zk3]
    does:
      - { every: 100ms, from: 2s, create: /app-, sequential: true }
timeline:
  - { at: 3s, crash: zk1, restartAfter: 1s }
duration: 10s
settling: 10s
