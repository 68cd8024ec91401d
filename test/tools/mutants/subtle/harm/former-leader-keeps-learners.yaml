name: former-leader-keeps-learners
description: The leader steps down because one write to its log fails.
ensemble: { servers: 3, syncLimit: 10, tickTime: 500ms }
clients:
  alice:
    servers: [zk1]
    start: 2s
    does:
      - { at: 3100ms, create: /a }
timeline:
  - { at: 3s, failWrites: leader, for: 150ms }
duration: 7s
expect:
  - { leader: any, from: 3s, until: 6s, text: there is a new leader within three seconds }
