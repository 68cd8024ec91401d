# The workers hear nothing during their pause, so their clients report the expiry without a disconnection before it.
# Of so many workers, one is likely to be preempted at the right place while the fast servers grant a new session.
name: stays-lost
ensemble: { servers: [zk1, zk2, zk3], tickTime: 2s, initLimit: 5, syncLimit: 2 }
network: { latency: 10us }
disks: { fsync: 10us }
clients:
  worker:
    count: 20
    java: Heartbeat
    session: 4s
    start: 2s
timeline:
  - { at: 6s, isolate: clients, for: 10050ms }
  - { at: 6100ms, pause: clients, for: 9900ms }
duration: 48s
