# yaml-language-server: $schema=../scenario.schema.json
name: zookeeper-4466
history:
  issue: ZOOKEEPER-4466
  title: A read with a watch replaces a persistent watch
  breaks: watches
  harm: wrongAnswer
description: >
  From 3.6.0 to 3.8.7, a server has only one kind of watch for each client and znode. (1) Alice wants to
  learn of every change of /config and adds a persistent watch. (2) Another part of her program reads
  /config with an ordinary watch, which takes the place of the persistent one. (3) Bob changes /config. The
  ordinary watch fires and is gone. (4) Bob changes /config again, and Alice does not learn of it.
ensemble:
  servers: [zk1, zk2, zk3]
clients:
  alice:
    does:
      - { at: 5s, addWatch: /config }
      - { at: 5500ms, get: /config, watch: true }
      - { at: 8s, sync: /config }
  bob:
    does:
      - { at: 4s, create: /config }
      - { every: 500ms, from: 5500ms, set: /config, data: '{n}', times: 2 }
duration: 9s
expect:
  - { answers: ok, to: addWatch }
