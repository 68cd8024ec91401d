name: observer-skips-reconfig-txn
description: An operator changes the members through an observer.
ensemble: { servers: 3, observers: 1, reconfigEnabled: true, skipACL: true, tickTime: 500ms }
clients:
  operator:
    servers: [zk4]
    start: 2s
    does:
      - { at: 4s, reconfig: { remove: '1' } }
duration: 6s
expect:
  - { answers: ok, to: reconfig, text: the operator gets an answer }
