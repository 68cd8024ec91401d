# The session of bob ends when he has the lease, and releases the inner lock.
name: expired-lease
ensemble: { servers: [zk1, zk2, zk3], tickTime: 2s, initLimit: 5, syncLimit: 2 }
clients:
  alice: { java: Leases, session: 4s, start: 3s }
  bob: { java: Leases, session: 4s, start: 2s }
timeline:
  - when: { event: invoked, on: bob, with: { operation: delete } }
    disconnect: [bob, all]
  - { then: 0s, expire: bob }
duration: 15s
