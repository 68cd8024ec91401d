# bob loses the delete of the inner lock, and all three retries.
name: leaked-lease
ensemble: { servers: [zk1, zk2, zk3], tickTime: 2s, initLimit: 5, syncLimit: 2 }
clients:
  bob: { java: Leases, session: 4s, start: 2s }
timeline:
  - when: { event: invoked, on: bob, with: { operation: delete }, count: 1 }
    disconnect: [bob, all]
  - when: { event: invoked, on: bob, with: { operation: delete }, count: 2 }
    disconnect: [bob, all]
  - when: { event: invoked, on: bob, with: { operation: delete }, count: 3 }
    disconnect: [bob, all]
  - when: { event: invoked, on: bob, with: { operation: delete }, count: 4 }
    disconnect: [bob, all]
duration: 55s
