description: >
  A reconfiguration gives the servers new quorum ports. The leader dies when the followers have logged it. The next
  leader listens at its old port, but its follower dials the proposed one, so no leader is established again.
ensemble: { servers: 3, tickTime: 500ms, reconfigEnabled: true, skipACL: true }
processes: { boot: 100ms }
clients:
  operator:
    servers: [zk3]
    does:
      - { at: 2s, create: /app }
      - at: 3s
        reconfig:
          { members: 'server.1=zk1:2889:3888;2181,server.2=zk2:2889:3888;2181,server.3=zk3:2889:3888;2181' }
timeline:
  - { at: 2990ms, hold: [[zk1, zk2], zk3], oneWay: true, until: 3300ms }
  - { at: 3200ms, crash: zk3, until: 5s }
duration: 20s
settling: 20s
expect: [{ leader: any, from: 4s }]
