# yaml-language-server: $schema=../scenario.schema.json
name: atomic-writes
description: >
  Alice creates two znodes in one request. The second part of her next request fails.
release: 3.4.13
ensemble: { config: ../first/zoo.cfg }
clients:
  alice:
    does:
      - { at: 5s, multi: [{ create: /a }, { create: /a/b }] }
      - { at: 6s, multi: [{ create: /half }, { create: /a }] }
duration: 8s
expect:
  - { znode: /a/b, text: the first request is applied }
  - { answers: failed, to: multi, times: 1, text: the second one fails }
  - { znode: /half, exists: false, text: it leaves nothing behind }
