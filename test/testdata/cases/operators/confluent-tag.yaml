# Right: ZooKeeper 3.8, or a release that is marked as a guess.
# Known: zookeeper.version in the pom.xml of confluentinc/common at that tag. The image itself was not opened. It has
# 3.8.4.
services:
  zk:
    image: confluentinc/cp-zookeeper:7.4.6
    volumes: ['./zk/d:/var/lib/zookeeper/data', './zk/l:/var/lib/zookeeper/log']
    environment:
      ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL: '1'
      ZOOKEEPER_CLIENT_PORT: '2181'
