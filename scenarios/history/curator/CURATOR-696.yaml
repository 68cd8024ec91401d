# The servers are down for longer than a session, and then keep the old sessions for a while.
name: curator-696
ensemble: { servers: [zk1, zk2, zk3], tickTime: 2s, initLimit: 5, syncLimit: 2, containerCheckInterval: 5s }
clients:
  worker: { count: 3, java: Latch, session: 4s }
duration: 60s
timeline: [{ at: 6s, crash: all, restartAfter: 4s }]
