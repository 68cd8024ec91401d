name: loaded-ttl-znodes-never-expire
description: A znode with a TTL gets into a snapshot, and all servers restart before its time is over.
ensemble:
  { servers: 3, tickTime: 500ms, snapCount: 10, extendedTypesEnabled: true, containerCheckInterval: 1s }
clients:
  alice:
    does:
      - { at: 3s, create: /lease, ttl: 3s }
      - { every: 20ms, from: 3100ms, times: 20, create: '/item{n}' }
timeline:
  - { at: 4s, crash: all, restartAfter: 500ms }
duration: 9s
expect:
  - { znode: /lease, exists: false, text: the znode goes after its TTL }
