ensemble: { servers: 1 }
network: { bandwidth: 1MiB/s }
clients:
  app:
    does:
      - { at: 1s, auth: 'app:pwOfAnOldFile' }
      - { at: 2s, create: /vault, acl: ['auth::w'] }
      - { at: 3s, get: /vault }
duration: 4s
expect: [{ answers: ok, to: get }]
