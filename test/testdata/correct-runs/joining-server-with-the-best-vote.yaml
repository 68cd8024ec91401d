name: joining-server-with-the-best-vote
description: >
  The only voter cannot log a reconfiguration, and the joining server can. With ZABSIM-26 the voter needs the vote of
  that server, which votes for nobody.
generated: true
ensemble:
  servers:
    - zk1
    - { name: zk4, id: 4, joins: true }
  tickTime: 200ms
  initLimit: 106
  syncLimit: 19
  reconfigEnabled: true
  skipACL: true
clients:
  operator:
    servers: [zk4]
    session: 4s
    does:
      - { at: 1140ms, reconfig: { add: 'server.4=zk4:2888:3888;2181' } }
timeline:
  - { at: 1140ms, fullDisk: minority with leader }
duration: 1300ms
settling: 350s
