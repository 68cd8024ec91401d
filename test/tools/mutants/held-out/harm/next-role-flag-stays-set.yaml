description: >
  A reconfiguration removes the leader, and hands its role to another server. Then that one dies. The others never begin an election.
ensemble: { servers: 4, tickTime: 500ms, reconfigEnabled: true, skipACL: true }
processes: { boot: 100ms }
clients:
  operator: { does: [{ at: 2s, create: /app }, { at: 3s, reconfig: { remove: '4' } }] }
timeline:
  - { at: 6s, crash: leader, forGood: true }
duration: 15s
settling: 20s
expect: [{ leader: any, from: 6s }]
