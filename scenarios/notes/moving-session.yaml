# yaml-language-server: $schema=../scenario.schema.json
name: moving-session
description: >
  The server to which Alice has connected crashes.
release: 3.4.13
ensemble: { config: ../first/zoo.cfg }
clients:
  alice: { start: 5s, does: [{ at: 7s, create: /alice, ephemeral: true }] }
timeline:
  - { when: { event: sessionAttached }, after: 3s, crash: that process }
duration: 24s
expect:
  - {
      event: applied,
      with: { txn: createSession },
      until: 7s,
      times: 3,
      text: three servers learn the session,
    }
  - { event: sessionAttached, with: { isNew: false }, text: another server takes it over }
  - { znode: /alice, text: its ephemeral znode stays }
