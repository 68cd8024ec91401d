# yaml-language-server: $schema=./scenario.schema.json
name: observer-move-at-once
description: >
  An ensemble moves to three observers by swapping all roles in one change, and gets two leaders. The restarted
  observers are a quorum of the new voters, while the old voters go on. What these acknowledge from then on is lost
  when they become observers. The safe form is observer-move-in-steps.
ensemble:
  servers: [old1, old2, old3]
  observers: [new1, new2, new3]
  tickTime: 500ms
clients:
  alice:
    servers: [old1, old2, old3]
    session: 10s
    does:
      - { every: 500ms, from: 2s, create: /a-, sequential: true }
  bob:
    start: 8s
    servers: [new1, new2, new3]
    does:
      - { every: 500ms, from: 8s, create: /b-, sequential: true }
timeline:
  - { at: 4s, rollout: [new1, new2, new3], waitFor: started, observers: [old1, old2, old3] }
  - { at: 14s, rollout: [old1, old2, old3], waitFor: started, observers: [old1, old2, old3] }
duration: 20s
expect:
  - { event: established, from: 4s, until: 14s, text: the new voters elect a leader }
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
