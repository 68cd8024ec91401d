# yaml-language-server: $schema=./scenario.schema.json
name: first
description: >
  Three servers with a real zoo.cfg lose their leader while clients write, read, watch and hold an ephemeral
  znode. Two of three servers are still a majority, and one of them has every committed write. So they elect a
  new leader, writes continue, and no session expires. The old leader comes back and is synchronized.
ensemble:
  config: first/zoo.cfg
  myid:
    master01: first/master01/myid
    slave01: first/slave01/myid
    slave02: first/slave02/myid
clients:
  alice: # writes
    start: 1s
    session: 10s
    does:
      - { at: 2s, create: /config, data: '0' }
      - { at: 2s, create: /log }
      - { every: 20ms, from: 3s, until: 24s, set: /config, data: '{n}' }
      - { every: 250ms, from: 3s, until: 24s, create: /log/entry-, sequential: true, data: '{client} {n}' }
  bob: # reads and watches
    start: 1s
    session: 10s
    does:
      - { at: 2s, create: /members }
      - { every: 200ms, from: 3s, until: 24s, get: /config, watch: true }
      - { every: 1s, from: 3s, until: 24s, exists: /members/carol, watch: true }
      - { every: 1s, from: 3s, until: 24s, children: /log }
  carol: # holds an ephemeral; master01 is a follower and forwards her write
    servers: [master01]
    start: 1s
    session: 10s
    does:
      - { at: 3s, create: /members/carol, ephemeral: true }
      - { at: 20s, close: session }
  dave: # reads what has been written last, whichever server he asks
    start: 1s
    session: 10s
    reads: synced
    does:
      - { every: 500ms, from: 3s, until: 24s, get: /config }
timeline:
  - when: { event: proposed, on: leader, since: 8s }
    crash: leader
    restartAfter: 6s
duration: 25s
expect:
  - { leader: any, until: 2s, text: a leader is established after the start }
  - { leader: any, from: 8s, until: 14s, text: another leader is established after the crash }
  - { event: crashed, times: 1 }
  - { event: syncDecision, from: 14s, until: 24s, text: the old leader comes back and is synchronized }
  - { event: delivered, with: { packet: REQUEST }, text: followers forward writes to the leader }
  - answers: unknown
    to: writes
    client: alice
    from: 8s
    until: 9s
    text: the outcome of writes in flight when the leader crashed is unknown
  - { answers: ok, to: set, client: alice, until: 8s, atLeast: 50 }
  - { answers: ok, to: set, client: alice, from: 14s, until: 24s, atLeast: 100 }
  - { watch: NodeDataChanged, path: /config, client: bob, atLeast: 20 }
  - { session: Expired, client: alice, times: 0 }
  - { session: Expired, client: bob, times: 0 }
  - { session: Expired, client: carol, times: 0 }
  - { session: Expired, client: dave, times: 0 }
  - watch: NodeDeleted
    path: /members/carol
    client: bob
    until: 20s
    times: 0
    text: the ephemeral survives the change of leader
  - watch: NodeDeleted
    path: /members/carol
    client: bob
    from: 20s
    times: 1
    text: the ephemeral is deleted when its session is closed
  - { znode: /members, children: 0 }
