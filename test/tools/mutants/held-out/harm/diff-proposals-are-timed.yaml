name: diff-proposals-are-timed
description: A follower catches up with a DIFF, and then serves a client.
ensemble: { servers: 3, tickTime: 500ms }
clients:
  writer:
    servers: [zk3]
    does:
      - { at: 3500ms, create: /app }
  reader:
    servers: [zk1]
    start: 5s
timeline:
  - { at: 3s, crash: zk1, restartAfter: 1s }
duration: 9s
expect:
  - { session: Disconnected, client: reader, from: 6s, times: 0, text: the reader stays connected }
