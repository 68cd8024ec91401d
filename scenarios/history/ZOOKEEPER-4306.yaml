# yaml-language-server: $schema=../scenario.schema.json
name: zookeeper-4306
description: >
  The txn that closes a session lists the session's ephemeral nodes. (1) With many small requests, a service
  registers so many of them that their paths are longer than servers can read: twice jute.maxbuffer, which is
  4 KiB here and 1 MiB by default. (2) The service closes its session. The leader zk3 logs the txn and
  proposes it. (3) Each follower fails to read the proposal, and looks for a leader again. (4) Without
  followers, zk3 steps down, and fails to read its own log. It never comes back. (5) The session is still
  open. When it expires, the next leader proposes the same txn and is lost too, and with it the quorum. All
  releases since 3.6.0 have this defect. The servers of `repaired` can read such a txn.
history:
  issue: ZOOKEEPER-4306
  title: A session with too many ephemeral nodes destroys each leader that closes it
  breaks: legal-packets
  harm: serviceDown
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 500ms
  juteMaxBuffer: 4KiB
clients:
  alice:
    servers: [zk1]
    does:
      - backToBack: 50
        from: 2s
        times: 100
        create: '/an-instance-of-my-service-with-the-long-name-that-a-cluster-manager-gives-to-its-pods-{n}'
        ephemeral: true
      - { at: 5s, close: session }
duration: 6s
settling: 2s
