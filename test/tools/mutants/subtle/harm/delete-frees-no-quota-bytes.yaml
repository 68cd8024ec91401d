name: delete-frees-no-quota-bytes
description: A client replaces a znode that takes most of its quota.
ensemble: { servers: 3, enforceQuota: true, tickTime: 500ms }
clients:
  admin:
    servers: [zk1]
    start: 2s
    does:
      - { at: 3s, create: /app }
      - { at: 3100ms, create: /zookeeper/quota/app }
      - {
          at: 3200ms,
          create: /zookeeper/quota/app/zookeeper_limits,
          data: 'count=-1,bytes=-1=;byteHardLimit=100',
        }
      - { at: 3300ms, create: /zookeeper/quota/app/zookeeper_stats, data: 'count=0,bytes=0' }
      - { at: 3400ms, create: /app/a, size: 80B }
      - { at: 3500ms, delete: /app/a }
      - { at: 3600ms, create: /app/b, size: 80B }
duration: 4s
expect:
  - { znode: /app/b, text: the second znode fits }
