name: forwarded-request-keeps-one-identity
description: A client of a follower has two identities, and needs the first one for a write.
ensemble: { servers: 3, tickTime: 500ms }
clients:
  alice:
    servers: [zk1]
    start: 2s
    does:
      - { at: 3s, auth: 'alice:secret' }
      - { at: 3100ms, create: /vault, acl: ['auth::cdrwa'] }
      - { at: 3200ms, auth: 'team:secret' }
      - { at: 3300ms, set: /vault, data: x }
duration: 4s
expect:
  - { answers: ok, to: set, text: alice may write her znode }
