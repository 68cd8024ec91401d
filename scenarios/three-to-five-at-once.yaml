# yaml-language-server: $schema=./scenario.schema.json
name: three-to-five-at-once
description: >
  An ensemble grows from three servers to five in one change, and gets two leaders. The new servers and the first
  restarted one are three of five, while the others are still two of three. Both sides acknowledge writes, and those of
  the old side are lost when its servers are restarted. The safe form is three-to-five-in-steps.
ensemble:
  servers: [zk1, zk2, zk3, { name: zk4, joins: true }, { name: zk5, joins: true }]
  tickTime: 500ms
startLater: [zk4, zk5]
clients:
  alice:
    servers: [zk2, zk3]
    does:
      - { every: 500ms, from: 2s, create: /a-, sequential: true }
  bob:
    start: 9s
    servers: [zk4, zk5]
    does:
      - { every: 500ms, from: 9s, create: /b-, sequential: true }
timeline:
  - { at: 6s, restart: [zk1, zk4, zk5], members: [zk1, zk2, zk3, zk4, zk5] }
  - { at: 14s, rollout: [zk2, zk3], waitFor: serving, members: [zk1, zk2, zk3, zk4, zk5] }
duration: 20s
expect:
  - { event: established, on: zk1, from: 6s, until: 14s, text: zk1 leads the new servers }
  - {
      answers: ok,
      to: create,
      client: alice,
      from: 10s,
      until: 14s,
      atLeast: 5,
      text: the old side accepts writes,
    }
  - { answers: ok, to: create, client: bob, from: 10s, until: 14s, atLeast: 5, text: so does the new side }
  - { promise: nothing-committed-lost, is: void }
