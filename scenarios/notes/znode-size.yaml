# yaml-language-server: $schema=../scenario.schema.json
name: znode-size
description: >
  Alice writes and reads a million bytes. Then she tries 1 MiB, which is more than a request may have.
release: 3.4.13
ensemble: { config: ../first/zoo.cfg }
clients:
  alice:
    does:
      - { at: 5s, create: /large, size: 1000000B }
      - { at: 6s, get: /large }
      - { at: 7s, create: /too-large, size: 1MiB }
duration: 11s
expect:
  - { answers: ok, to: get, text: a million bytes are stored }
  - { promise: session-reads, is: kept, text: the data and their Stat are right }
  - { answers: CONNECTIONLOSS, to: create, from: 7s, text: 1 MiB costs the connection }
  - { znode: /too-large, exists: false, text: and is not stored }
