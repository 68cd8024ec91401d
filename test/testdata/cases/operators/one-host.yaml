# Right: A working ensemble of three on one machine. Each container has its own folders.
# Known: with network_mode host, all three share localhost.
services:
  zk1:
    image: confluentinc/cp-zookeeper:7.8.0
    network_mode: host
    volumes: ['./zk1/d:/var/lib/zookeeper/data', './zk1/l:/var/lib/zookeeper/log']
    environment:
      ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL: '1'
      ZOOKEEPER_SERVER_ID: '1'
      ZOOKEEPER_CLIENT_PORT: '12181'
      ZOOKEEPER_SERVERS: 'localhost:12888:13888;localhost:22888:23888;localhost:32888:33888'
  zk2:
    image: confluentinc/cp-zookeeper:7.8.0
    network_mode: host
    volumes: ['./zk2/d:/var/lib/zookeeper/data', './zk2/l:/var/lib/zookeeper/log']
    environment:
      ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL: '1'
      ZOOKEEPER_SERVER_ID: '2'
      ZOOKEEPER_CLIENT_PORT: '22181'
      ZOOKEEPER_SERVERS: 'localhost:12888:13888;localhost:22888:23888;localhost:32888:33888'
  zk3:
    image: confluentinc/cp-zookeeper:7.8.0
    network_mode: host
    volumes: ['./zk3/d:/var/lib/zookeeper/data', './zk3/l:/var/lib/zookeeper/log']
    environment:
      ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL: '1'
      ZOOKEEPER_SERVER_ID: '3'
      ZOOKEEPER_CLIENT_PORT: '32181'
      ZOOKEEPER_SERVERS: 'localhost:12888:13888;localhost:22888:23888;localhost:32888:33888'
