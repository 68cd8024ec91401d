# yaml-language-server: $schema=../../scenario.schema.json
name: zabsim-62
description: >
  A leader without a quorum keeps its role. (1) The leader zk3 proposes a reconfiguration, and its disk hangs while it
  writes zoo.cfg.dynamic.next. (2) Leader.propose holds the leader's lock during that write. The main thread needs the
  lock to count its followers, so it neither pings them nor steps down. (3) zk1 and zk2 elect another leader. (4) zk3
  keeps its role and its clients until the write returns. They can't write, and their reads are stale.
history:
  issue: ZABSIM-62
  title: A leader whose disk hangs in a reconfiguration serves without a quorum
  breaks: servers-equal
  harm: serviceDown
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 200ms
  reconfigEnabled: true
  skipACL: true
processes:
  boot: 100ms
clients:
  admin:
    servers: [zk2]
    does: [{ at: 3s, reconfig: { add: 'server.1=zk1:2888:3888:observer;2181' } }]
timeline:
  - {
      at: 2s,
      hangCall: leader,
      call: write,
      in: AtomicFileOutputStream.write,
      calledBy: Leader.propose,
      for: 10s,
    }
duration: 15s
