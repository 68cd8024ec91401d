# yaml-language-server: $schema=../scenario.schema.json
name: zookeeper-4537
description: >
  A thread falls asleep over a commit. (1) zk1 is slow. The thread that applies its commits has nothing more to do
  and is about to wait. (2) A commit arrives and wakes the thread, which has no effect, because it is not waiting
  yet. (3) The thread waits, although there is a txn to apply. Only the next commit or the next request of a client
  wakes it. Here none comes, so zk1 has old data for ever. A client of zk1 would wait for its answer until it sends
  a ping. Releases 3.6.0 to 3.6.3, 3.7.0, 3.7.1 and 3.8.0 have this defect.
history:
  issue: ZOOKEEPER-4537
  title: A server does not notice a commit
  breaks: servers-equal
  harm: wrongAnswer
ensemble:
  servers:
    - { name: zk1, clientPort: 0 }
    - zk2
    - zk3
    # A real thread is seldom delayed at that very place. Each observer that has just started is one more chance.
    - { name: zk4, role: observer, clientPort: 0 }
    - { name: zk5, role: observer, clientPort: 0 }
    - { name: zk6, role: observer, clientPort: 0 }
processes: { boot: 100ms }
clients:
  alice:
    does:
      - { at: 2s, create: /app }
      - { at: 2100ms, close: session }
preempt: [CommitProcessor.run]
timeline:
  - { at: 1900ms, slowCpu: zk1, stage: 1s }
  - { at: 2800ms, restart: [zk4, zk5, zk6] }
  - { when: { event: epochWritten, on: zk4, since: 2800ms }, slowCpu: zk4, stage: 1s }
  - { when: { event: epochWritten, on: zk5, since: 2800ms }, slowCpu: zk5, stage: 1s }
  - { when: { event: epochWritten, on: zk6, since: 2800ms }, slowCpu: zk6, stage: 1s }
duration: 3500ms
settling: 10s
