name: requests-dropped-during-upgrade
description: A client with a local session sends a read right behind its first ephemeral create.
ensemble: { servers: 3, tickTime: 500ms, localSessionsEnabled: true, localSessionsUpgradingEnabled: true }
clients:
  alice:
    servers: [zk1]
    does:
      - { at: 3s, create: /member, ephemeral: true }
      - { at: 3s, children: / }
duration: 5s
expect:
  - { answers: ok, to: children, text: the read is answered }
