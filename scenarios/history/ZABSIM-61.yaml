# yaml-language-server: $schema=../scenario.schema.json
name: zabsim-61
history:
  issue: ZABSIM-61
  title: With a chroot, removeAllWatches fails
  breaks: watches
  harm: wrongAnswer
  reproduced: { releases: [3.10.0], script: scenarios/history/RemoveAllWatches.java }
description: >
  Since 3.10.0, the Java client wraps each watcher of a handle with a chroot. (1) Alice connects below /app, and watches
  her root. (2) She calls removeAllWatches, which passes null for all watchers. (3) The client wraps that null too, finds
  no such watcher, and throws NoWatcherException, although the server has removed the watch.
ensemble:
  servers: [zk1, zk2, zk3]
znodes: { /app: '' }
clients:
  alice:
    chroot: /app
    does:
      - { at: 5s, get: /, watch: true }
      - { at: 6s, removeWatches: / }
duration: 8s
expect:
  - { answers: ok, to: get }
