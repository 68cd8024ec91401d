name: new-server-list-ignored
description: A client learns of a second server, and then its first one crashes.
ensemble: { servers: 3, tickTime: 500ms }
clients:
  alice:
    servers: [zk1]
    start: 2s
    does:
      - { at: 8s, create: /app }
timeline:
  - { at: 3s, updateServerList: alice, servers: [zk1, zk2] }
  - { at: 4s, crash: zk1 }
duration: 9s
expect:
  - { answers: ok, client: alice, text: alice moves to the second server }
