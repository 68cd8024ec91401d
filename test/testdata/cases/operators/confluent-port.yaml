# Right: The container exits, because it has neither ZOOKEEPER_CLIENT_PORT nor ZOOKEEPER_SECURE_CLIENT_PORT.
# Known: the script configure in confluentinc/kafka-images requires one of them.
services:
  zk:
    image: confluentinc/cp-zookeeper:7.8.0
    volumes: ['./zk/d:/var/lib/zookeeper/data', './zk/l:/var/lib/zookeeper/log']
    environment:
      ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL: '1'
