name: vote-carries-accepted-epoch
description: A lagging server accepts an epoch whose leader dies at once. Then it meets a server with more txns.
ensemble: { servers: 3, tickTime: 500ms }
clients:
  alice:
    servers: [zk3]
    start: 2s
    does:
      - { at: 3500ms, create: /app }
timeline:
  - { at: 3s, crash: zk1, restartAfter: 1500ms }
  - { at: 4s, crash: zk2, restartAfter: 3s }
  - { at: 4s, crash: zk3, restartAfter: 500ms }
  - { when: { event: epochAcked, since: previous }, crash: zk3 }
duration: 11s
expect:
  - { leader: any, from: 7s, until: 10s, text: the two servers have a leader within three seconds }
