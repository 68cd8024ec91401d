# yaml-language-server: $schema=../scenario.schema.json
name: observer
description: >
  Alice uses a fourth server, which observes. Then it and a follower crash. If the observer had a vote, the two
  other servers would be no majority.
release: 3.4.13
ensemble: { servers: [master01, slave01, slave02], observers: [observer01] }
clients:
  alice:
    servers: [observer01]
    does:
      - { at: 7s, create: /a }
      - { at: 8s, get: /a }
  bob: { servers: [slave01, slave02], does: [{ at: 10s, create: /b }] }
timeline:
  - { at: 9s, crash: [master01, observer01] }
duration: 11s
expect:
  - event: delivered
    with: { packet: REQUEST, from: observer01 }
    from: 7s
    text: the observer forwards a write
  - { event: delivered, on: observer01, with: { packet: INFORM }, from: 7s, text: it is told the result }
  - { answers: ok, to: get, text: it answers a read }
  - { answers: ok, to: create, client: bob, text: two of the four servers commit }
