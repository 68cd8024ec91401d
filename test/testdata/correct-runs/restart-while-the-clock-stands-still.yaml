name: restart-while-the-clock-stands-still
description: >
  A server restarts while its monotonic clock stands still. Its new process must not give out the session ids of the
  old one.
generated: true
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 200ms
  initLimit: 104
  syncLimit: 19
network:
  latency: { logNormal: { median: 300us, sigma: 0.4 } }
disks:
  fsync: { uniform: [20ms, 150ms] }
  throughput: 45MiB/s
processes:
  boot: { uniform: [50ms, 150ms] }
  stage: { uniform: [0s, 20us] }
clients:
  bob:
    session: 400ms
    afterExpiry: stop
    start: 150ms
    does:
      - { at: 200ms, create: /a, data: '{client}-{n}' }
  carol:
    session: 4s
    afterExpiry: stop
    start: 440ms
    does:
      - { at: 500ms, create: /a, data: '{client}-{n}' }
timeline:
  - { every: { exponential: { mean: 536ms, min: 200ms } }, from: 500ms, until: 7191ms, times: 5, crash: minority, restartAfter: 100ms }
  - { at: 1s, clock: minority, freeze: both }
  - { at: 1800ms, clock: majority, freeze: wall, until: { event: serving } }
  - { every: { exponential: { mean: 502ms, min: 200ms } }, from: 1230ms, until: 7191ms, times: 4, clog: minority with leader, for: 1500ms }
duration: 7500ms
settling: 349200ms
