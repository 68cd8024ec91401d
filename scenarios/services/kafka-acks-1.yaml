# reports/manual/services.md has the command that runs this file.
description: The leader of a Kafka partition is cut off from all but a producer with acks=1.
ensemble: { servers: 3 }
clients:
  broker:
    count: 3
    java: kafka.Kafka
    args: [server.properties]
    start: 1s
    session: 18s
    folder: own
    files:
      server.properties: |
        broker.id={n}
        zookeeper.connect={connectString}
        log.dirs=data
        min.insync.replicas=2
        auto.create.topics.enable=false
        # These two save time and memory, because all brokers share one JVM.
        offsets.topic.num.partitions=3
        log.cleaner.dedupe.buffer.size=2097152
  app: { java: records.Records, start: 6s, properties: { acks: '1' } }
timeline:
  - { at: 15s, partition: [broker-1, [broker-2, broker-3, zk1, zk2, zk3]], for: 25s }
duration: 75s
