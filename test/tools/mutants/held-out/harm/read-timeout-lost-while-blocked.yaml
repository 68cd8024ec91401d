description: >
  The disk of zk1 stalls for longer than initLimit while it writes the new epoch. Its new leader loses power meanwhile.
  zk1 waits for that leader for ever, so zk3 finds no quorum.
ensemble: { servers: 3, tickTime: 200ms }
processes: { boot: 100ms }
timeline:
  - { at: 3s, stallDisk: zk1, for: 4s }
  - { at: 3s, crash: zk3, until: 8s }
  - {
      when: { event: delivered, on: zk1, with: { packet: LEADERINFO }, since: 3s },
      after: 50ms,
      crash: zk2,
      power: lost,
      forGood: true,
    }
duration: 20s
settling: 10s
expect: [{ leader: any, from: 8s }]
