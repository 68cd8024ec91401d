description: >
  A silent connection occupies the election port of the leader while zk1 restarts and connects behind it. The leader
  never accepts an election connection again, so zk1 never joins.
ensemble: { servers: 3, tickTime: 500ms }
processes: { boot: 100ms }
timeline:
  - { at: 3s, flood: zk3, port: election, connections: 1, for: 4s }
  - { at: 3500ms, restart: zk1 }
duration: 20s
settling: 10s
expect: [{ server: zk1, state: FOLLOWING, at: 20s }]
