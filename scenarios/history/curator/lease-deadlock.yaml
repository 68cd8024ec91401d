# The session of bob ends between the inner lock and the lease, while alice works.
name: lease-deadlock
ensemble: { servers: [zk1, zk2, zk3], tickTime: 2s, initLimit: 5, syncLimit: 2 }
clients:
  alice: { java: Leases, session: 4s, start: 2s }
  bob: { java: Leases, session: 4s, start: 2200ms }
  carol: { java: Leases, session: 4s, start: 2500ms }
timeline:
  - when: { event: invoked, on: bob, with: { operation: create }, count: 2 }
    disconnect: [bob, all]
  - { then: 0s, expire: bob }
duration: 45s
