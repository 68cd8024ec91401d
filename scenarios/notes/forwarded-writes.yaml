# yaml-language-server: $schema=../scenario.schema.json
name: forwarded-writes
description: >
  Alice writes and then reads at master01, which follows because it has the lowest id.
release: 3.4.13
ensemble: { config: ../first/zoo.cfg }
clients:
  alice:
    servers: [master01]
    does:
      - { at: 6s, create: /a, data: new }
      - { at: 8s, get: /a }
duration: 9s
expect:
  - {
      event: delivered,
      with: { packet: REQUEST, from: master01 },
      from: 6s,
      until: 7s,
      times: 1,
      text: master01 forwards the write,
    }
  - { answers: ok, to: get, text: it answers the read }
  - {
      event: delivered,
      with: { packet: REQUEST },
      from: 7s,
      until: 8500ms,
      times: 0,
      text: it does not forward the read,
    }
  - { znode: /a, data: new, text: all servers have the data }
