name: roles
recorded: { seed: '1', promise: expectation, version: 0.5.0, build: 21920be0, fingerprint: 875ae6acf676cf11 }
generated: true
idleFaults: reported
ensemble:
  servers: [zk1, zk2, zk3, zk4, zk5]
  tickTime: 500ms
clients:
  app:
    does:
      - { every: 100ms, from: 1s, set: / }
timeline:
  - { when: { event: applied, on: minority, since: 2s }, pause: that process, for: 100ms }
  - { when: { event: applied, on: minority with leader, count: 2, since: 2500ms }, pause: that process, for: 100ms }
  - { when: { event: logFlushed, on: majority, since: 3s }, pause: that process, for: 100ms }
  - { when: { event: applied, on: any follower, count: 3, since: 3500ms }, pause: that process, for: 100ms }
  - { at: 4s, isolate: zk4, until: { event: applied, on: any server, count: 4 } }
duration: 5s
settling: 165600ms
expect:
  - { znode: /missing }
